# python3 configuration MEMBER_SCRIPT files|validate|status|reload|restart-leader: the recipe's section `configuration`.
# Patroni merges its file with the shared configuration, and writes postgresql.conf, which includes the operator's files.
# Its modules are imported late, because `files` runs before most steps.
import json
import logging
import os
import pwd
import re
import runpy
import signal
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import time
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import psycopg2
import yaml

member = runpy.run_path(sys.argv[1])
Patroni, Problem, CONFIG, DATA = (member[name] for name in ('Patroni', 'Problem', 'CONFIG', 'DATA'))
CHANGED = os.environ.get('ROTA_CHANGED', '').splitlines()
SHARED = Path(DATA, 'patroni.dynamic.json')
ALTERED = Path(DATA, 'postgresql.auto.conf')
# The ignored parameters that Patroni's file had before its pending edit.
IGNORED = Path(os.environ['ROTA_STATE'], 'ignored-parameters')
SSL_REQUEST = struct.pack('!II', 8, 80877103)

# A replica needs at least its leader's values. They have these names in pg_controldata.
LIMITS = {'max_connections': 'max_connections', 'max_worker_processes': 'max_worker_processes', 'max_wal_senders': 'max_wal_senders',
          'max_prepared_transactions': 'max_prepared_xacts', 'max_locks_per_transaction': 'max_locks_per_xact'}
# Patroni writes these on its own, depending on the member's role.
MANAGED = re.compile(r'primary_\w+|recovery_(target\w*|min_apply_delay|end_command)|(restore|archive_cleanup)_command|promote_trigger_file'
                     r'|synchronous_standby_names|synchronized_standby_slots|hot_standby_feedback|wal_keep_\w+')


def assignments(file: Path) -> list[tuple[str, str]]:
    text = file.read_text(errors='replace') if file.is_file() else ''
    return [(name.lower(), plain or re.sub(r"['\\](.)", r'\1', quoted))
            for name, quoted, plain in re.findall(r"(?m)^[ \t]*([\w.]+)[ \t=]+(?:'((?:''|\\.|[^'\\\n])*)'|([^\s#]+))", text)]


def parameters(section: Any) -> dict[str, str]:
    return {name.lower(): str(value) for name, value in (section.get('parameters') or {}).items() if value is not None}


def changed_at(path: Path) -> float:
    return max(path.stat().st_ctime, path.lstat().st_ctime) if path.exists() else changed_at(path.parent)


def query(patroni: Any, statement: str) -> list[Any]:
    with closing(patroni.connect('postgres')) as session:
        cursor = session.cursor()
        cursor.execute(statement)
        return cursor.fetchall()


def loaded_at(patroni: Any) -> float:
    return float(query(patroni, 'SELECT extract(epoch FROM pg_conf_load_time())')[0][0])


def bad_rules(patroni: Any) -> list[str]:
    return [f'line {line} of pg_hba.conf' for line, in query(patroni, 'SELECT line_number FROM pg_hba_file_rules WHERE type IS NULL')]


class Files:
    """The configuration on the disk. Continues as Patroni's user."""

    def __init__(self) -> None:
        self.patroni: Any = None
        with suppress(Problem):
            self.patroni = Patroni()
            os.environ.update({name: value for name, value in self.patroni.variables.items() if name.startswith('PATRONI_')})
        member['become'](pwd.getpwnam(os.environ['ROTA_USER']))
        os.chdir('/')
        try:
            self.local = yaml.load(Path(CONFIG).read_text(), yaml.CSafeLoader)
            own = self.local.get('postgresql') or {}
            self.own = parameters(own)
        except (AttributeError, ValueError, yaml.YAMLError) as e:
            mark = getattr(e, 'problem_mark', None)
            raise Problem(f'{CONFIG} is malformed' + (f' in line {mark.line + 1}' if mark else ''))
        shared = (json.loads(SHARED.read_text()) if SHARED.exists() else {}).get('postgresql') or {}
        self.section = {**shared, **own}
        self.directory = Path(self.setting('postgresql', 'config_dir') or DATA)
        name = self.section.get('config_base_name', 'postgresql')
        self.generated = dict(assignments(self.directory / f'{name}.conf'))
        self.base = self.directory / (self.section.get('custom_conf') or f'{name}.base.conf')
        self.included: list[Path] = []
        self.values: dict[str, str] = {}
        self.include(self.base)
        self.defaults = {f'{kind}_file': str(self.directory / f'pg_{kind}.conf') for kind in ('hba', 'ident')}
        self.overrides = {**self.defaults, **parameters(shared), **self.own, **dict(assignments(ALTERED))}
        self.values.update(self.overrides)

    def setting(self, section: str, key: str) -> Any:
        return os.environ.get(f'PATRONI_{section}_{key}'.upper()) or (self.local.get(section) or {}).get(key)

    def include(self, path: Path) -> None:
        path = Path(os.path.normpath(path))
        if path not in self.included:
            self.included.append(path)
            for file in sorted(path.parent.glob(path.name)):
                for name, value in assignments(file):
                    if name in ('include', 'include_if_exists', 'include_dir'):
                        self.include(file.parent / value / ('[!.]*.conf' if name == 'include_dir' else ''))
                    else:
                        self.values[name] = value

    def rules(self) -> list[Path]:
        """pg_hba.conf and pg_ident.conf, unless Patroni writes them."""
        paths = {kind: self.directory / self.values[f'{kind}_file'] for kind in ('hba', 'ident')}
        return [path for kind, path in paths.items() if not self.section.get(f'pg_{kind}') or str(path) != self.defaults[f'{kind}_file']]

    def tls(self) -> list[Path]:
        """PostgreSQL's certificate, its key, and any other files for TLS."""
        defaults = {'cert': 'server.crt', 'key': 'server.key', 'ca': '', 'crl': '', 'dh_params': ''}
        names = [self.values.get(f'ssl_{kind}_file') or default for kind, default in defaults.items()]
        return [Path(DATA, name) for name in names if name and member['enabled'](self.values.get('ssl'))]

    def run(self, program: str, *arguments: str) -> 'subprocess.CompletedProcess[str]':
        directory = self.setting('postgresql', 'bin_dir') or f"/usr/lib/postgresql/{Path(DATA, 'PG_VERSION').read_text().strip()}/bin"
        return subprocess.run([f'{directory}/{program}', *arguments, '-D', DATA], env={'LC_ALL': 'C'},
                              capture_output=True, text=True, errors='replace')

    def objection(self, settings: dict[str, str]) -> str:
        """What PostgreSQL says against a file with these settings. It may quote values."""
        with tempfile.NamedTemporaryFile('w') as file:
            for name, value in settings.items():
                print(name, "= '%s'" % re.sub(r"['\\]", r'\g<0>\g<0>', value), file=file, flush=True)
            result = self.run('postgres', '-C', 'port', f'--config-file={file.name}', '--lc-messages=C')
        return result.stderr.replace(f'file "{file.name}"', '') if result.returncode else ''

    def wanted(self, shared: Any = None) -> dict[str, str]:
        """The parameters that Patroni would give PostgreSQL."""
        from patroni.config import Config
        from patroni.utils import split_host_port
        environment = dict(os.environ)
        try:
            config = Config(CONFIG)
            if shared:
                config.set_dynamic_configuration(shared)
            address, port = split_host_port(config['postgresql']['listen'], 5432)
            wanted = {**parameters(config['postgresql']), 'listen_addresses': address, 'port': str(port), 'cluster_name': str(config['scope'])}
        except Exception as e:
            raise Problem(f'Patroni cannot use {CONFIG}: ' + (f'{e} is missing' if isinstance(e, KeyError) else type(e).__name__))
        finally:
            # Config removes the variables that it reads.
            os.environ.update(environment)
        wanted['wal_level'] = wanted['wal_level'].replace('hot_standby', 'replica')
        return {**wanted, **{name: str(self.directory / wanted.get(name, path)) for name, path in self.defaults.items()}}

    def ignored(self) -> list[str]:
        """NAME=VALUE for each parameter of the member's file in place of which Patroni uses another value."""
        from patroni.postgresql.config import ConfigHandler
        from patroni.utils import parse_bool, parse_int

        def normal(value: str) -> Any:
            return next(form for form in (parse_bool(value), parse_int(value, 'MB'), value.lower().replace('hot_standby', 'replica')) if form is not None)

        wanted = self.wanted()
        return [f'{name}={value}' for name, value in self.own.items()
                if name in ConfigHandler.CMDLINE_OPTIONS and normal(value) != normal(wanted.get(name, ''))]


def files() -> None:
    disk = Files()
    print(f'file={CONFIG}')
    if disk.setting('restapi', 'certfile'):
        print('certificate=' + '|'.join(filter(None, (disk.setting('restapi', key) for key in ('certfile', 'keyfile')))))
        print(f"endpoint={disk.setting('restapi', 'connect_address') or disk.setting('restapi', 'listen')}")
    # A member without data gets new files when Patroni clones the leader.
    if SHARED.exists():
        print(*(f'file={path}' for path in disk.included + disk.rules() + disk.tls()[2:]), sep='\n')
        print('certificate=' + '|'.join(map(str, disk.tls()[:2])))


def validate() -> None:
    """'patroni --validate-config' is of no use: it rejects Debian's template, and the ports of the running member."""
    from patroni.postgresql.validator import parameters as of_any_release
    earlier = IGNORED.read_text().splitlines() if os.access(IGNORED, os.R_OK) else []
    disk = Files()
    ignored = [entry.partition('=')[0] for entry in (disk.ignored() if disk.patroni else []) if entry not in earlier]
    if not SHARED.exists():
        return
    if ignored and CONFIG in CHANGED:
        raise Problem(f"Patroni ignores {', '.join(ignored)} in postgresql.parameters of {CONFIG}. Remove that, and use 'patronictl edit-config'")
    said = disk.objection({'include': str(disk.base)})
    faults = re.findall(r'(?:parameter|file|directory) "[^"]+"(?: line \d+)?', said) or ([str(disk.base)] if said else [])
    for name, value in disk.own.items():
        if CONFIG in CHANGED and disk.generated.get(name) != value:
            said = disk.objection({name: value})
            if said and not ('unrecognized configuration' in said and name in of_any_release):
                faults.append(f'parameter "{name}" in {CONFIG}')
    faults += [f'{path}, which it cannot read' for path in disk.tls() if not os.access(path, os.R_OK)]
    for key in filter(os.path.exists, disk.tls()[1:2]):
        if key.stat().st_mode & {0: 0o037, os.getuid(): 0o077}.get(key.stat().st_uid, 0o777):
            faults.append(f'the owner or mode of {key}')
    # Only a running server can parse the rules. If it is unreachable, `status` says so.
    if disk.patroni and any(str(path) in CHANGED for path in disk.rules()):
        with suppress(Problem, psycopg2.OperationalError):
            faults += bad_rules(disk.patroni)
    if faults:
        raise Problem('PostgreSQL rejects ' + ', '.join(dict.fromkeys(faults)))


def pending_settings(disk: Files) -> dict[str, str]:
    """The activation that each setting needs."""
    from patroni.utils import compare_values, parse_int
    # Without the first request, the second one's answer is a cycle old.
    disk.patroni.get('/cluster')
    wanted = disk.wanted(disk.patroni.get('/config'))
    pending, lowered, raised = {}, [], []
    # Reading pg_file_settings updates pending_restart for this session, as a reload would.
    for name, value, kind, unit, context, source, flagged in query(disk.patroni, """SELECT count(*) FROM pg_file_settings;
            SELECT lower(name), reset_val, vartype, unit, context, source, pending_restart FROM pg_settings"""):
        new, argument = wanted.get(name), source == 'command line' and name in wanted
        if MANAGED.fullmatch(name):
            continue
        unwritten = (argument or new != disk.generated.get(name)) \
            and (new is None or not (compare_values(kind, unit, value, new) or disk.objection({name: new})))
        if unwritten or (flagged and not argument):
            pending[name] = 'restart' if context == 'postmaster' else 'reload'
            if name in LIMITS:
                (lowered if parse_int(new) < int(value) else raised).append(name)
    if lowered and raised:
        raise Problem(f'the replicas must raise {raised[0]} first, but the leader must lower {lowered[0]} first. '
                      'Restart the cluster, and then reconfigure it')
    of_leader = dict(re.findall(r'(\w+) setting: +(\d+)', disk.run('pg_controldata').stdout)) if lowered else {}
    return {**pending, **{name: 'master-first' for name in lowered if int(of_leader[LIMITS[name]]) > parse_int(wanted[name])}}


def serves(certificate: Path) -> bool:
    port, _, address = member['postmaster'](DATA)[3:6]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    with socket.create_connection(('localhost' if address in ('*', '0.0.0.0', '::') else address, port), 3) as plain:
        plain.sendall(SSL_REQUEST)
        if plain.recv(1) != b'S':
            return False
        with tls.wrap_socket(plain) as secured:
            served = ssl.DER_cert_to_PEM_cert(secured.getpeercert(True) or b'')
            # PostgreSQL would log an abrupt end.
            with suppress(OSError):
                secured.unwrap()
    return ''.join(served.split()) in ''.join(certificate.read_text(errors='replace').split())


def patroni_has_reloaded() -> bool:
    """Only its log tells. A change of the shared configuration logs the same line, and Patroni saves that a second later."""
    since = max(changed_at(Path(CONFIG)), changed_at(SHARED))
    return bool(member['output']('timeout', '3', 'journalctl', '--quiet', '--lines=1', f'--since=@{since:.6f}', '--until=-3s',
                                 '--grep=Reloading PostgreSQL configuration', f"_SYSTEMD_INVOCATION_ID={member['units']()[0]['InvocationID']}"))


def status() -> None:
    reloaded = CONFIG in CHANGED and patroni_has_reloaded()
    with IGNORED.open('a+') as record:
        disk = Files()
        patroni = disk.patroni = disk.patroni or Patroni()
        if CONFIG not in CHANGED:
            entries = '\n'.join(disk.ignored())
            record.seek(0)
            if record.read() != entries:
                record.truncate(0)
                record.write(entries)
    loaded, settings = loaded_at(patroni), pending_settings(disk)
    stale = bad_rules(patroni)
    if disk.tls() and not serves(disk.tls()[0]):
        stale.append("PostgreSQL's certificate")
    if ALTERED.exists() and ALTERED.stat().st_mtime > loaded:
        stale.append(ALTERED.name)
    for name, activation in {**settings, **dict.fromkeys(stale, 'reload')}.items():
        print(f'{activation}={name}')
    # A setting that nothing overrides is in an included file, or was removed from some file.
    unexplained = settings.keys() - disk.overrides.keys()
    of_api = [disk.setting('restapi', key) for key in ('certfile', 'keyfile')]
    for path in [] if stale else map(Path, CHANGED):
        if path == Path(CONFIG):
            active = reloaded and not unexplained and not settings.keys() & {*disk.own}
        else:
            active = changed_at(path) < loaded and str(path) not in of_api and (path in disk.rules() + disk.tls() or not unexplained)
        if active:
            print(f'active={path}')


def reload() -> Any:
    """Patroni handles the signal in its next cycle, and then always reloads PostgreSQL."""
    patroni = Patroni()
    limit = 2 * int(patroni.get('/config').get('loop_wait', 10)) + 20
    # Patroni overlooks a new certificate of its API when its file has changed too.
    for _ in range(2 if patroni.setting('restapi.certfile') else 1):
        asked, cause = time.time(), 'see its log'
        os.kill(patroni.pid, signal.SIGHUP)
        while time.time() < asked + limit:
            try:
                if loaded_at(patroni) > asked:
                    break
            except (Problem, psycopg2.OperationalError) as e:
                cause = ' '.join(str(e).split())
            time.sleep(0.25)
        else:
            raise Problem(f"Patroni's reload is not confirmed after {limit} s: {cause}")
    return patroni


def restart_leader() -> None:
    patroni = reload()
    following = {replica['name'] for replica in patroni.replicas() if 'problem' not in replica}
    code, text = patroni.request('/restart', body='{}', timeout=900)
    if code != 200:
        raise Problem(f'the restart failed with status {code}: {text}')
    # A replica learns the new limits from the WAL. One that is delayed on purpose must not fail the leader's turn.
    position, end = patroni.running()['xlog'].get('location', 0), time.monotonic() + 60
    while following and time.monotonic() < end:
        time.sleep(0.5)
        with suppress(Problem):
            following -= {replica['name'] for replica in patroni.replicas()
                          if 'problem' not in replica and replica['status']['xlog']['replayed_location'] >= position}


# Patroni's modules log values.
logging.disable()
try:
    globals()[sys.argv[2].replace('-', '_')]()
except (Problem, OSError, psycopg2.Error) as problem:
    sys.exit('error: ' + ' '.join(str(problem).split()))
