# An Exchange 2003 cluster, about to be migrated: three active nodes, one passive.
cluster:
  name: mail.example.com
  mail-server: exchange-2003-enterprise
  catalogued: true
nodes:
  - {name: EX-A, machine: rack1-u10, operating-system: windows-2003-enterprise, memory: 4 GB, processors: 4}
  - {name: EX-B, machine: rack1-u12, operating-system: windows-2003-enterprise, memory: 4 GB, processors: 4}
  - {name: EX-C, machine: rack2-u10, operating-system: windows-2003-enterprise, memory: 4 GB, processors: 4}
  - {name: EX-P, machine: rack2-u12, operating-system: windows-2003-enterprise, memory: 4 GB, processors: 4}
front-ends:
  - {name: OWA-1, machine: dmz-1, operating-system: windows-2003-standard}
  - {name: OWA-2, machine: dmz-2, operating-system: windows-2003-standard}
directory-servers:
  - {name: DC-1, machine: rack1-u20}
  - {name: DC-2, machine: rack2-u20}
virtual-servers:
  - name: EVS1
    owner: EX-A
    possible-owners: [EX-A, EX-P]
    shared: {folder: "S:", file-system: ntfs, fencing: storage}
    mailboxes: 1200
    size: 300 GB
  - name: EVS2
    owner: EX-B
    possible-owners: [EX-B, EX-P]
    shared: {folder: "T:", file-system: ntfs, fencing: storage}
    mailboxes: 900
    size: 220 GB
  - name: EVS3
    owner: EX-C
    possible-owners: [EX-C, EX-P]
    shared: {folder: "U:", file-system: ntfs, fencing: storage}
    mailboxes: 700
    size: 180 GB
migration:
  domains: [example.com]
  imap: imaps://old.example.com
  master-user: CORP/migrator/%n
  users: users.ldif
