# python3 census MEMBER_SCRIPT: prints the member's census, from the catalogues alone.
import re
import runpy
import sys
from collections.abc import Iterator
from contextlib import closing
from typing import Any

import psycopg2

member = runpy.run_path(sys.argv[1])

# Each database costs a connection, and the census has ten seconds.
MAX_DATABASES = 50
MAX_TABLES = 400
FIRST_USER_OID = 16384

CLUSTER = """
    SELECT 'database ' || datname FROM pg_database
    UNION ALL SELECT format('role %s=#%s', rolname, (rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication, rolbypassrls))
        FROM pg_roles WHERE rolname !~ '^pg_'
    UNION ALL SELECT format('membership of %s in %s', member::regrole, roleid::regrole) FROM pg_auth_members WHERE member::regrole::text !~ '^pg_'
    UNION ALL SELECT 'tablespace ' || spcname FROM pg_tablespace WHERE spcname !~ '^pg_'
    UNION ALL SELECT format('subscription %s.%s=#%s', datname, subname, subenabled) FROM pg_subscription JOIN pg_database d ON d.oid = subdbid"""
DATABASE = f"""
    SELECT format('extension %s.%s=#%s', current_database(), extname, extversion) FROM pg_extension
    UNION ALL SELECT format('publication %s.%s', current_database(), pubname) FROM pg_publication
    UNION ALL SELECT format('server %s.%s', current_database(), srvname) FROM pg_foreign_server
    UNION ALL SELECT format('rows in %s=%s', current_database(), coalesce(sum(greatest(reltuples, 0)::bigint), 0)) FROM pg_class
        WHERE oid >= {FIRST_USER_OID} AND relkind = 'r' AND relpersistence = 'p'
    UNION ALL SELECT format('%s in %s=%s', kind, current_database(), count(*)) FROM (
        SELECT CASE relkind WHEN 'i' THEN 'indexes' WHEN 'S' THEN 'sequences' ELSE 'views' END FROM pg_class
            WHERE oid >= {FIRST_USER_OID} AND relkind IN ('i', 'S', 'v', 'm') AND relpersistence <> 't'
                AND relnamespace::regnamespace::text !~ '^pg_'
        UNION ALL SELECT 'functions' FROM pg_proc WHERE oid >= {FIRST_USER_OID} AND pronamespace::regnamespace::text !~ '^pg_temp'
    ) objects (kind) GROUP BY kind"""
# Unlike the statistics' row counts, reltuples is replicated and survives a restart. A table with few rows may be a queue.
TABLES = f"""
    SELECT format('table %s.%s', current_database(), oid::regclass) || CASE WHEN reltuples >= 1000 THEN '=' || reltuples::bigint ELSE '' END
    FROM pg_class WHERE oid >= {FIRST_USER_OID} AND relkind IN ('r', 'p', 'f') AND relpersistence <> 't'"""
LIBRARIES = f'SELECT DISTINCT probin FROM pg_proc WHERE oid >= {FIRST_USER_OID} AND probin IS NOT NULL'
# A subscription creates the slots pg_*_sync_* only while it copies a table.
SLOTS = """
    SELECT slot_name, slot_type, database, plugin FROM pg_replication_slots
    WHERE NOT temporary AND wal_status IS DISTINCT FROM 'lost' AND slot_name !~ '^pg_[0-9]+_sync_'"""


def rows(connection: Any, query: str) -> list[Any]:
    cursor = connection.cursor()
    cursor.execute(query)
    return cursor.fetchall()


def column(connection: Any, query: str) -> list[str]:
    return [value for value, in rows(connection, query)]


def slots(patroni: Any, connection: Any, replica: bool) -> Iterator[str]:
    """The slots of other consumers than Patroni's members. Patroni drops those that its configuration does not mention."""
    config = patroni.get('/config')
    members = [re.sub('[-.]', '_', other['name'].lower()) for other in patroni.get('/cluster')['members']]
    for row in rows(connection, SLOTS):
        slot = dict(zip(('name', 'type', 'database', 'plugin'), row))
        permanent = slot['name'] in (config.get('slots') or {})
        ignored = any(all(matcher.get(key) in (None, slot[key]) for key in slot) for matcher in config.get('ignore_slots') or [])
        if slot['type'] == 'physical' and (slot['name'] in members or not (permanent or ignored)):
            continue
        # Patroni creates a permanent physical slot on the next leader. Any other slot must be there before the switchover.
        mark = 'master: ' if permanent and slot['type'] == 'physical' else 'node: ' if replica else ''
        yield f"{mark}slot {slot['name']}"


def loads(patroni: Any, database: str, library: str) -> bool:
    """Uses a session of its own, because a library may end it, or conflict with another."""
    with closing(patroni.connect(database)) as connection:
        try:
            connection.cursor().execute('LOAD %s', [library])
            return True
        except psycopg2.Error:
            return False


def census() -> Iterator[str]:
    patroni = member['Patroni']()
    status = patroni.running()
    replica = status['role'] not in ('master', 'primary')
    if replica and not member['promotable'](status.get('tags', {})):
        yield '!passive'
    with closing(patroni.connect('postgres')) as connection:
        yield from column(connection, CLUSTER)
        yield from slots(patroni, connection, replica)
        databases = column(connection, f"{member['DATABASES']} LIMIT {MAX_DATABASES}")
    tables: list[str] = []
    libraries: dict[str, str] = {}
    for database in databases:
        with closing(patroni.connect(database)) as connection:
            yield from column(connection, DATABASE)
            tables += column(connection, TABLES)
            libraries |= dict.fromkeys(column(connection, LIBRARIES), database)
    yield from tables if len(tables) <= MAX_TABLES else [f'table *={len(tables)}']
    yield from (f'library {library}' for library, database in libraries.items() if loads(patroni, database, library))


try:
    print(*(' '.join(line.splitlines()) for line in census()), sep='\n')
except (member['Problem'], OSError, psycopg2.Error) as problem:
    sys.exit(f"error: {' '.join(str(problem).split())}")
