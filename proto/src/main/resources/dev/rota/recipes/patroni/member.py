# python3 member COMMAND: the queries and actions of the patroni recipe. It needs only the modules that Patroni itself needs.
# The ROTA_* variables are the recipe's `environment`; in discovery, unconfigured ones are empty.
import base64
import http.client
import importlib.util
import json
import os
import pwd
import re
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from itertools import islice
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

UNIT, CONFIG, MEMBER, DATA, MAX_LAG = (os.environ['ROTA_' + name] for name in ('UNIT', 'CONFIG', 'MEMBER', 'DATA', 'MAX_LAG'))
# The file as discovery last parsed it. A malformed edit must not make a running member look dead.
PARSED = Path(os.environ['ROTA_STATE'], 'patroni.yml')
DOWN = ('stopped', 'start failed', 'crashed')
DATABASES = 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 ORDER BY oid'
UNLOGGED = """
    SELECT c.oid::regclass::text, relkind = 'S' FROM pg_class c WHERE relpersistence = 'u' AND (relkind = 'r' OR relkind = 'S'
        AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype IN ('a', 'i'))) ORDER BY 1"""
PAUSED = "Patroni is paused, so it would neither stop nor start PostgreSQL. Run 'patronictl resume'"


class Problem(Exception):
    pass


def output(*command):
    return subprocess.run(command, capture_output=True, text=True).stdout.strip()


def enabled(value):
    return str(value).lower() in ('true', 'on', 'yes', '1', 'quorum')


def priority(tags: dict[str, Any], name: str) -> int:
    """The tag failover_priority or sync_priority. Patroni takes a missing or invalid one for 1."""
    value = str(tags.get(name)).strip()
    return int(value) if re.fullmatch(r'[-+]?\d+', value) else 1


def permits(tags: dict[str, Any], role: str) -> bool:
    """Whether the tags allow 'failover' or 'sync'. As in Patroni, nofailover and nosync precede the priority."""
    veto = tags.get('no' + role)
    return priority(tags, role + '_priority') > 0 if veto is None else not veto


def promotable(tags):
    return permits(tags, 'failover')


def units():
    """The properties of the configured unit, or of all that the package offers."""
    shown = output('systemctl', 'show', '--property=Id,MainPID,ActiveState,InvocationID', '--',
                   *([UNIT] if UNIT else ['patroni', 'patroni@*']))
    return [dict(line.split('=', 1) for line in unit.splitlines()) for unit in shown.split('\n\n') if unit]


def running_units():
    return [unit for unit in units() if unit['MainPID'] != '0']


def postmaster(data):
    """The lines of postmaster.pid, or None if no server runs in the data directory."""
    try:
        lines = Path(data, 'postmaster.pid').read_text().split('\n')
        return lines if Path('/proc', lines[0].lstrip('-'), 'cwd').samefile(data) else None
    except (FileNotFoundError, PermissionError):
        # The process has ended, or another user's has got its id. The directory itself must be readable.
        os.listdir(data)
        return None


def become(user: pwd.struct_passwd) -> None:
    if os.getuid() == 0:
        os.initgroups(user.pw_name, user.pw_gid)
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)


class Patroni:
    """The running Patroni of this host. Continues as its user, who controls the configuration."""

    def __init__(self):
        running = running_units()
        if len(running) != 1:
            raise Problem('several units of Patroni run on this host; set the parameter unit' if running
                          else f"{UNIT or 'patroni.service'} is not running")
        self.unit, self.pid = running[0]['Id'], int(running[0]['MainPID'])
        process = Path('/proc', running[0]['MainPID'])
        self.file = CONFIG or str(process.joinpath('cwd').resolve() / process.joinpath('cmdline').read_text().split('\0')[-2])
        self.variables = dict(entry.partition('=')[::2] for entry in process.joinpath('environ').read_text().split('\0'))
        earlier = PARSED.read_text() if os.access(PARSED, os.R_OK) else ''
        self.user = pwd.getpwuid(process.stat().st_uid)
        become(self.user)
        for read in (Path(self.file).read_text, lambda: earlier):
            with suppress(OSError, TypeError, ValueError, yaml.YAMLError):
                self.text = read()
                self.config = dict(yaml.load(self.text, yaml.CSafeLoader))
                break
        else:
            raise Problem(f"cannot read Patroni's configuration from {self.file}, which must be one YAML file")
        address = self.setting('restapi.connect_address') or self.setting('restapi.listen')
        self.url = f"{'https' if self.setting('restapi.certfile') else 'http'}://{address}"

    def setting(self, path):
        """A variable precedes the file, as in Patroni."""
        value = self.config
        for key in path.split('.'):
            value = (value or {}).get(key)
        name = path.replace('postgresql.authentication.', '').replace('.authentication', '').replace('.', '_')
        return self.variables.get('PATRONI_' + name.upper()) or value

    def client(self, key):
        return self.setting('ctl.' + key) or self.setting('restapi.' + key)

    def request(self, path, url=None, body=None, timeout=3):
        """Returns the status and the text. Authenticates as patronictl does."""
        url = urlsplit(url or self.url)
        headers = {}
        if body and self.client('authentication.username'):
            login = f"{self.client('authentication.username')}:{self.client('authentication.password')}"
            headers['Authorization'] = 'Basic ' + base64.b64encode(login.encode()).decode()
        try:
            if url.scheme == 'https':
                tls = ssl.create_default_context(cafile=self.setting('ctl.cacert') or self.setting('restapi.cafile'))
                if enabled(self.setting('ctl.insecure')):
                    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
                if self.setting('restapi.verify_client') in ('optional', 'required'):
                    tls.load_cert_chain(self.client('certfile'), self.client('keyfile'), self.client('keyfile_password') or '')
                connection = http.client.HTTPSConnection(url.netloc, timeout=timeout, context=tls)
            else:
                connection = http.client.HTTPConnection(url.netloc, timeout=timeout)
            connection.request('POST' if body else 'GET', path, body, headers)
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as e:
            raise Problem(f"Patroni's REST API at {url.netloc} does not answer: {e}")

    def get(self, path, url=None):
        status, text = self.request(path, url)
        if status != 200:
            raise Problem(f"Patroni's REST API answers {path} with status {status}")
        return json.loads(text)

    def connect(self, database: str) -> Any:
        """A session of the superuser on this member."""
        import psycopg2
        server = postmaster(DATA)
        if not server:
            raise Problem('PostgreSQL is not running')
        port, sockets, address = server[3:6]
        login = {key: self.setting('postgresql.authentication.superuser.' + key) for key in ('password', 'sslcert', 'sslkey')}
        login['user'] = self.setting('postgresql.authentication.superuser.username') or 'postgres'
        login['host'] = sockets if self.setting('postgresql.use_unix_socket') else 'localhost' if address in ('*', '0.0.0.0', '::') else address
        connection = psycopg2.connect(dbname=database, port=port, connect_timeout=3, options='-c search_path=pg_catalog', **login)
        connection.autocommit = True
        return connection

    def delayed(self) -> bool:
        """Asks PostgreSQL, because the delay can come from Patroni's file, its shared configuration or ALTER SYSTEM."""
        import psycopg2
        try:
            cursor = self.connect('postgres').cursor()
            cursor.execute("SELECT pg_is_in_recovery() AND current_setting('recovery_min_apply_delay') <> '0'")
            return cursor.fetchone()[0]
        except (Problem, psycopg2.Error):
            return bool(self.setting('postgresql.recovery_conf.recovery_min_apply_delay'))

    def running(self):
        status = self.get('/patroni')
        if status['state'] != 'running':
            raise Problem(f"Patroni reports PostgreSQL as '{status['state']}'")
        return status

    def members(self):
        return [member for member in self.get('/cluster')['members'] if member['state'] in ('running', 'streaming', 'in archive recovery')]

    def leads(self):
        status = self.get('/patroni')
        if status.get('pause'):
            raise Problem(PAUSED)
        return status['role'] in ('master', 'primary') and status['state'] not in ('starting', *DOWN)

    def replicas(self):
        """The running replicas, each with a 'problem' unless it has caught up. Asks the members, because /cluster is a cycle old."""
        members = sorted(self.members(), key=lambda member: member['role'] != 'leader')
        for member in members:
            try:
                member['status'] = self.get('/patroni', member['api_url'])
            except Problem as e:
                member.update(status={}, problem=f"{member['name']}: {e}")
        if not members or members[0]['role'] != 'leader':
            raise Problem('the cluster has no leader')
        leader, *replicas = members
        if 'location' not in leader['status'].get('xlog', {}):
            raise Problem(leader.get('problem', f"the leader {leader['name']} does not accept writes"))
        streaming = [sender['application_name'] for member in members for sender in member['status'].get('replication', [])
                     if sender['state'] == 'streaming']
        for replica in replicas:
            lag = leader['status']['xlog']['location'] - (replica['status'].get('xlog', {}).get('replayed_location') or 0)
            if replica['name'] not in streaming:
                replica.setdefault('problem', f"{replica['name']} is not streaming from the leader {leader['name']}")
            elif lag > int(MAX_LAG):
                replica.setdefault('problem', f"{replica['name']} is {lag} bytes behind the leader {leader['name']}; max_lag is {MAX_LAG}")
        return replicas

    def successor(self):
        """Prefers the highest failover_priority, and then the newest release, so that the replicas are not older than their leader."""
        synchronous = enabled(self.get('/config').get('synchronous_mode'))
        fit = [replica for replica in self.replicas() if 'problem' not in replica and promotable(replica.get('tags', {}))
               and (replica['role'] != 'replica' or not synchronous)]
        if not fit:
            raise Problem(f'no replica can take over from {MEMBER}: it must have caught up, have tags that allow a failover, '
                          'and be synchronous in synchronous mode')
        return max(fit, key=lambda r: (priority(r.get('tags', {}), 'failover_priority'), r['status']['server_version']))['name']

    def require_following(self):
        own = next((replica for replica in self.replicas() if replica['name'] == MEMBER), {'problem': f'{MEMBER} is not a running replica'})
        if 'problem' in own:
            raise Problem(own['problem'])


def discover():
    patroni = None
    # Opened before Patroni() drops the privileges. A full disk must not prevent the discovery.
    with suppress(OSError), open(os.open(PARSED, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600), 'r+') as copy:
        patroni = Patroni()
        if copy.read() != patroni.text:
            copy.truncate(0)
            copy.write(patroni.text)
    patroni = patroni or Patroni()
    data = patroni.setting('postgresql.data_dir')
    server = postmaster(data)
    if not server:
        raise Problem('PostgreSQL is not running')
    program = os.readlink(f'/proc/{server[0]}/exe').removesuffix(' (deleted)')
    package = output('dpkg-query', '--search', program).partition(':')[0]
    print(f"unit={patroni.unit}\nconfig={patroni.file}\nmember={patroni.setting('name')}\ndata={data}\npackage={package}")
    print(f"user={patroni.user.pw_name}\ncheck_configuration={'yes' if importlib.util.find_spec('patroni') else 'no'}")


def obstacle(patroni):
    status = patroni.get('/patroni')
    if status.get('pause'):
        return PAUSED
    if patroni.get('/config').get('standby_cluster') or patroni.setting('citus.group') is not None:
        return "Patroni's standby clusters and Citus are not supported"
    # Patroni checks the access before it rejects the empty request.
    code, text = patroni.request('/switchover', body='{}')
    if code in (401, 403):
        return f"Patroni's REST API would refuse a switchover ({text}). Check authentication, allowlist and verify_client in {patroni.file}"
    start = Path(patroni.setting('postgresql.config_dir') or DATA, 'start.conf')
    if start.exists() and 'auto' in (line.partition('#')[0].strip() for line in start.read_text().splitlines()) \
            and output('systemctl', 'is-enabled', 'postgresql.service') == 'enabled':
        return f"A boot or a package update would start PostgreSQL without Patroni. Replace auto with manual in {start}"
    return None


def unlogged(patroni: Patroni) -> Iterator[str]:
    """The unlogged tables that have rows, and the unlogged sequences in use that belong to no table. A failed query counts as one."""
    import psycopg2
    # Only an unlogged relation has an initialization fork, so most clusters need no query.
    oids = {fork.parent.name for pattern in ('base/*/*_init', 'pg_tblspc/*/*/*/*_init') for fork in Path(DATA).glob(pattern)}
    if not oids:
        return

    def read(connection, query):
        cursor = connection.cursor()
        cursor.execute(f"SET statement_timeout = '3s'; {query}")
        return cursor.fetchall()

    try:
        with closing(patroni.connect('postgres')) as connection:
            databases = read(connection, 'SELECT oid::text, datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY oid')
        for database in (name for oid, name in databases if oid in oids):
            with closing(patroni.connect(database)) as connection:
                for name, sequence in read(connection, UNLOGGED):
                    if read(connection, f"SELECT FROM ONLY {name} {'WHERE is_called' if sequence else ''} LIMIT 1"):
                        yield f'{database}.{name}'
    except psycopg2.Error as e:
        yield f'one that could not be read ({str(e).splitlines()[0]})'


def inventory(patroni: Patroni) -> None:
    print('data=left|databases|the minor releases share their format')
    # A replica has no rows of unlogged tables, and a leader without replicas restarts in place, which keeps them.
    switches_over = postmaster(DATA) and patroni.leads() and len(patroni.get('/cluster')['members']) > 1
    emptied = ' '.join(', '.join(islice(unlogged(patroni), 3)).split()) if switches_over else ''
    if emptied:
        print(f'data=transient|unlogged tables|a switchover empties them, such as {emptied}')


def survey():
    if running_units():
        patroni = Patroni()
        reason = obstacle(patroni)
        if reason:
            print(f'unsupported_installation={reason}')
            return
        inventory(patroni)
        if promotable(patroni.get('/patroni').get('tags', {})) and patroni.delayed():
            print(f'warning={MEMBER} is a delayed replica that Patroni may promote, so every turn waits for it. Give it the tag nofailover')


def version():
    print('%d.%d' % divmod(Patroni().running()['server_version'], 10000))


def members():
    for member in Patroni().members():
        print(member['role'], member['name'])


def health():
    if Patroni().running().get('cluster_unlocked'):
        raise Problem('Patroni sees no leader')


def ok_to_stop():
    patroni = Patroni()
    leads = patroni.leads()
    # An asynchronous replica that is never promoted protects nothing while it lags, and may be delayed on purpose.
    others = [replica for replica in patroni.replicas() if replica['name'] != MEMBER
              and ('problem' not in replica or replica['role'] != 'replica' or promotable(replica.get('tags', {})))]
    problems = {replica['name']: replica['problem'] for replica in others if 'problem' in replica}
    for name in problems:
        print('cause:', name, flush=True)
    if problems:
        raise Problem('; '.join(problems.values()))
    if leads:
        patroni.successor()
    eligible = [replica for replica in others if permits(replica.get('tags', {}), 'sync')]
    if len(eligible) < (2 if leads else 1) and enabled(patroni.get('/config').get('synchronous_mode_strict')):
        raise Problem(f'without {MEMBER} no replica is left that may be synchronous, and synchronous_mode_strict would block all writes')


def switchover():
    if not running_units():
        return
    patroni = Patroni()
    # A member that is starting could take over without the last writes, so it counts too.
    if not patroni.leads() or all(member['name'] == MEMBER or member['state'] in DOWN for member in patroni.get('/cluster')['members']):
        return
    code, text = patroni.request('/switchover', body=json.dumps({'leader': MEMBER, 'candidate': patroni.successor()}), timeout=300)
    # Patroni stops waiting after 20 seconds, but continues the switchover.
    if code != 200 and 'status unknown' not in text:
        raise Problem(f'the switchover failed with status {code}: {text}')
    print(text, flush=True)
    # The phase's deadline ends the wait.
    while True:
        try:
            return patroni.require_following()
        except Problem as e:
            print(e, flush=True)
            time.sleep(1)


def caught_up():
    patroni = Patroni()
    tags = patroni.running().get('tags', {})
    may_lag = not promotable(tags) and (tags.get('noloadbalance') or patroni.delayed())
    if not patroni.leads() and not may_lag:
        patroni.require_following()


def stopped():
    state = units()[0]['ActiveState']
    if state not in ('inactive', 'failed'):
        raise Problem(f'{UNIT} is {state}')
    if not DATA:
        raise Problem('the data directory was never discovered; set the parameter data')
    if postmaster(DATA):
        raise Problem(f'PostgreSQL still runs in {DATA}, without Patroni')


def starting():
    """Patroni keeps running, and tries again, when PostgreSQL does not start."""
    unit = units()[0]
    # The errors of an earlier start are not the cause.
    scope = f'--unit={UNIT}' if unit['MainPID'] == '0' else f"_SYSTEMD_INVOCATION_ID={unit['InvocationID']}"
    # Started before Patroni() drops the privileges, but reads only on request, when the failure is already in the journal.
    with subprocess.Popen(['sh', '-c', 'read -r _ && exec journalctl --no-pager --output=cat --lines=1000 "$0"', scope],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, errors='replace') as journal:
        def show_log():
            log = journal.communicate('\n')[0]
            print(*log.splitlines()[-20:], sep='\n', flush=True)
            return log

        try:
            patroni = Patroni()
        except Problem:
            show_log()
            raise
        try:
            state = patroni.get('/patroni')['state']
        except Problem:
            return
        if state == 'start failed':
            causes = re.findall(r'(?:FATAL:|PANIC:|error while loading).*', show_log()) or ['see its log']
            raise Problem(f'PostgreSQL does not start: {causes[-1]}')


def smoke():
    import psycopg2
    patroni = Patroni()

    def read(database, query):
        try:
            cursor = patroni.connect(database).cursor()
            cursor.execute(query)
            return cursor.fetchall()
        except psycopg2.Error as e:
            print(f"failed: {database}: {' '.join(str(e).split())}")
            return []

    names = read('postgres', DATABASES + ' LIMIT 10')
    if not names or not all([read(name, 'SELECT count(*) FROM pg_class') for name, in names]):
        sys.exit(1)


if __name__ == '__main__':
    try:
        globals()[sys.argv[1].replace('-', '_')]()
    except (Problem, OSError) as problem:
        sys.exit(f'error: {problem}')
