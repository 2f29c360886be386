DO $users$ DECLARE made oid; object text; BEGIN
  FOR made IN SELECT oid FROM pg_roles WHERE split_part(shobj_description(oid, 'pg_authid'), chr(10), 1) = ${mark} LOOP BEGIN
    FOR object IN SELECT DISTINCT name FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace,
        LATERAL (VALUES (class.oid::regclass::text, relacl), (format('SCHEMA %I', nspname), nspacl)
          UNION ALL SELECT class.oid::regclass::text, attacl FROM pg_attribute WHERE attrelid = class.oid AND NOT attisdropped) AS used (name, acl), aclexplode(acl)
        WHERE grantee = made AND relacl IS NOT NULL AND CASE relkind WHEN 'S' THEN has_sequence_privilege(${member}, class.oid, 'USAGE')
          ELSE has_table_privilege(${member}, class.oid, 'SELECT') END
        UNION SELECT format('DATABASE %I', datname) FROM pg_database, aclexplode(datacl) WHERE datname = current_database() AND grantee = made
      LOOP EXECUTE format('REVOKE ALL ON %s FROM %s', object, made::regrole); END LOOP;
    IF EXISTS (SELECT FROM pg_auth_members WHERE member = made AND pg_get_userbyid(roleid) <> ${member}
        AND split_part(shobj_description(roleid, 'pg_authid'), chr(10), 1) IS DISTINCT FROM ${mark}) THEN RAISE dependent_objects_still_exist; END IF;
    EXECUTE format('DROP ROLE %s', made::regrole);
  EXCEPTION WHEN dependent_objects_still_exist THEN RAISE WARNING 'The role % stays, because it has other uses.', made::regrole;
  END; END LOOP; END $users$;
