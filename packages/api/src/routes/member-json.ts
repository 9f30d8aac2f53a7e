/** Converts a member of the cluster to the objects of Consul's API. */
import type { Coordinate, Member } from '../cluster-members.ts';
import { datacenter } from '../requests/query.ts';

/** The version of Consul with which the tests compare this API. Clients choose their requests by it. */
export const consulVersion = '1.7.3';

/** The only service. Every member of Raft provides it. */
export const serviceName = 'consul';

const serfStatus = { alive: 1, left: 3, failed: 4 };

export const memberAsJson = ({ name, address, status, tags, raftPort }: Member): object => ({
  Name: name,
  Addr: address.host,
  Port: address.port,
  Tags: {
    role: 'consul',
    dc: datacenter,
    id: name,
    vsn: '2',
    build: consulVersion,
    port: raftPort?.toString(),
    ...tags,
  },
  Status: serfStatus[status],
});

export const nodeAsJson = ({ name, address }: Member): object => ({
  ID: name,
  Node: name,
  Address: address.host,
  Datacenter: datacenter,
  TaggedAddresses: { lan: address.host, wan: address.host },
  Meta: {},
});

export const serviceAsJson = ({ raftPort }: Member): object => ({
  ID: serviceName,
  Service: serviceName,
  Tags: [],
  Address: '',
  Meta: {},
  Port: raftPort,
});

export const catalogServiceAsJson = (member: Member): object => ({
  ...nodeAsJson(member),
  Meta: undefined,
  NodeMeta: {},
  ServiceID: serviceName,
  ServiceName: serviceName,
  ServiceTags: [],
  ServiceAddress: '',
  ServiceMeta: {},
  ServicePort: member.raftPort,
});

export const healthOf = ({ status }: Member): string => (status === 'alive' ? 'passing' : 'critical');

export const checkAsJson = (member: Member): object => ({
  Node: member.name,
  CheckID: 'serfHealth',
  Name: 'Serf Health Status',
  Status: healthOf(member),
  ServiceID: '',
  ServiceName: '',
  ServiceTags: [],
});

export const coordinateAsJson = ({ vec, error, adjustment, height }: Coordinate): object => ({
  Vec: vec,
  Error: error,
  Adjustment: adjustment,
  Height: height,
});
