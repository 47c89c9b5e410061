version: 1
specs: put.mmd
conformance:
  nodes:
    Server:
      files:
        base.conf: |
          moduleload back_mdb
          database mdb
          suffix o=t
          rootdn cn=admin,o=t
          rootpw test
          directory {dir}
      before: |
        (echo "include $LDAP_SCHEMA/core.schema"; echo "modulepath $LDAP_MODULES"; cat {dir}/base.conf; echo "$LDAP_SYNC") > {dir}/slapd.conf
        printf 'dn: o=t\nobjectClass: organization\no: t\n' | slapadd -f {dir}/slapd.conf
      command: slapd -d0 -f {dir}/slapd.conf -h ldap://{address}
  client: |
    printf 'dn: o=t\nchangetype: modify\nadd: description\ndescription: %s\n' {run} | ldapmodify -x -H ldap://{Server.address} -D cn=admin,o=t -w test
  read: ldapsearch -x -LLL -H ldap://{Server.address} -b o=t -s base description
  faults: [crash]
