/** The faults of the cluster test. Each breaks one part under load, waits until writes succeed without it, and repairs it. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '../../deploy/cluster/localCluster.ts'
import { type Service, waitUntil } from '../../deploy/cluster/service.ts'

export interface Fault {
  name: string
  /** @param waitForWrites resolves when new writes have been acknowledged */
  run(cluster: LocalCluster, waitForWrites: () => Promise<void>): Promise<void>
  /** Clients must not notice it. */
  isInvisible?: true
}

const downMilliseconds = 6000

const killService = (name: string, select: (cluster: LocalCluster) => Service | undefined): Fault => ({
  name,
  async run(cluster, waitForWrites) {
    await select(cluster)?.stop('SIGKILL')
    await sleep(downMilliseconds)
    await waitForWrites()
    await select(cluster)?.start()
    await cluster.waitForWebProcesses()
  },
})

const killDatabase = (name: string, role: 'primary' | 'sync'): Fault => ({
  name,
  async run(cluster, waitForWrites) {
    const [host = ''] = await cluster.listDatabaseHosts(role)
    await cluster.signalDatabase(host, 'KILL')
    await sleep(downMilliseconds)
    await waitForWrites()
    await cluster.patroni[cluster.settings.DATABASE_HOSTS.indexOf(host)]?.start()
    await waitUntil(`${host} to return as a standby`, async () => (await cluster.listDatabaseHosts('replica')).includes(host))
    await cluster.waitForDatabase()
  },
})

/** As when a virtual machine is paused. Its connections stay open, and it wakes up believing that it is still the primary. */
const freezePrimary: Fault = {
  name: 'freeze the primary, and wake it after the failover',
  async run(cluster, waitForWrites) {
    const host = await cluster.getPrimary()
    await cluster.signalDatabase(host, 'STOP')
    await sleep(downMilliseconds)
    await waitForWrites()
    await sleep(downMilliseconds)
    await cluster.signalDatabase(host, 'CONT')
    await waitUntil(`${host} to return as a standby`, async () => (await cluster.listDatabaseHosts('replica')).includes(host))
    await cluster.waitForDatabase()
  },
}

export const faults: Fault[] = [
  killDatabase('kill the primary', 'primary'),
  freezePrimary,
  killDatabase('kill a synchronous standby', 'sync'),
  killService('kill a web process', ({ webs }) => webs[0]),
  killService('kill a worker', ({ workers }) => workers[0]),
  killService('kill an etcd member', ({ etcd }) => etcd[0]),
  killService('kill the object store', ({ objectStore }) => objectStore),
  {
    name: 'restart the web processes one by one',
    isInvisible: true,
    async run(cluster) {
      for (const web of cluster.webs) {
        await web.stop()
        await web.start()
        await cluster.waitForWebProcesses()
      }
    },
  },
]
