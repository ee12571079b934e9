# A Posthouse cluster that is being planned: two nodes and a witness.
cluster:
  name: acme
nodes:
  - name: n1
    machine: host-a
    kernel: 6.18.44
    java: 25.0.1
    file-system: ext4
    memory: 16 GB
    processors: 8
    size: 2 TB
    free: 1.9 TB
    networks:
      - {network: 10.0.0.0/24, interface: bond0, bond: true}
  - name: n2
    machine: host-b
    kernel: 6.18.44
    java: 25.0.1
    file-system: ext4
    memory: 16 GB
    processors: 8
    size: 2 TB
    free: 1.9 TB
    networks:
      - {network: 10.0.0.0/24, interface: bond0, bond: true}
  - name: w1
    witness: true
    machine: host-c
    kernel: 6.18.44
    java: 25.0.1
    file-system: ext4
    memory: 1 GB
    processors: 1
    networks:
      - {network: 10.0.0.0/24, interface: bond0, bond: true}
front-ends:
  - {name: f1, machine: host-d, operating-system: linux}
  - {name: f2, machine: host-e, operating-system: linux}
virtual-servers:
  - name: vs1
    owner: n1
    replicas: [n1, n2, w1]
    mailboxes: 400
    size: 200 GB
