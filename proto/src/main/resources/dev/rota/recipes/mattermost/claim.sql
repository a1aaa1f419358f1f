-- Starts a restore: waits for other nodes, and quits if one of them has left :mark. Fails while a server is connected.
SELECT pg_advisory_xact_lock(hashtext('rota'));
SELECT coalesce(obj_description(to_regclass('systems'), 'pg_class') = :'mark', false) AS done \gset
\if :done
  \echo restored
  \q
\endif
DO $$
BEGIN
  FOR try IN 1..50 LOOP
    IF NOT EXISTS (SELECT FROM pg_stat_activity
        WHERE datname = current_database() AND application_name <> 'rota'
          AND (usename = current_user OR usesysid = (SELECT relowner FROM pg_class WHERE oid = to_regclass('systems')))) THEN
      RETURN;
    END IF;
    PERFORM pg_sleep(0.1), pg_stat_clear_snapshot();
  END LOOP;
  RAISE 'a server still uses the database; stop it and retry';
END $$;
