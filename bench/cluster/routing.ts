/** Checks that requests reach the right process or server: ballot boxes, video rooms, heavy reads and revoked sessions. */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { WebSocket } from 'ws'
import { waitUntil } from '../../deploy/cluster/service.ts'
import type { ConsistencyResult } from '../consistencyChecks.ts'
import type { Credentials, RetryingClient } from '../retryingClient.ts'
import type { Branch } from '../workload.ts'
import { type TestCluster, verdict } from './testCluster.ts'

/** A box that was created while the first machine was down must still be found after that machine returns. */
export async function checkBallotRouting(
  { cluster, origins }: TestCluster,
  client: RetryingClient,
  branch: Branch,
): Promise<ConsistencyResult> {
  const year = new Date().getFullYear() - 1
  const review = `/organisations/${branch.organisationId}/reviews/${year}`
  const readBoxId = async (origin = '') =>
    ((await (await fetch(`${origin}/api/ballots/${branch.organisationId}/${year}`)).json()) as { boxId?: string }).boxId
  await cluster.webs[0]?.stop()
  const created = await client.ask(branch.secretary, 'PUT', review, {})
  await client.ask(branch.secretary, 'PUT', `${review}/ratings/opening`, { version: created?.body['version'] })
  const boxId = await readBoxId(origins[0])
  await cluster.webs[0]?.start()
  await cluster.waitForWebProcesses()
  const found = await Promise.all([...origins, ...origins].map(readBoxId))
  const wrong = found.filter((id) => boxId === undefined || id !== boxId).length
  return { question: 'requests that miss a ballot box on the second machine', looked: found.length, wrong }
}

export async function checkVideoRouting({ cluster, origins }: TestCluster): Promise<ConsistencyResult[]> {
  const { APP_HOSTS, JANUS_HOST, JANUS_PORT, JANUS_SECRET } = cluster.settings
  const countRequests = async () => {
    const byProxy = await Promise.all(APP_HOSTS.map((host) => cluster.readProxyStatus(host, 'video')))
    return cluster.webs.map((_, n) => byProxy.reduce((sum, servers) => sum + (servers[n]?.requests ?? 0), 0))
  }
  const rooms = Array.from({ length: 10 }, () => randomUUID())
  let split = 0
  for (const room of rooms) {
    const before = await countRequests()
    for (const origin of [...origins, ...origins]) {
      const socket = new WebSocket(`${origin.replace('http', 'ws')}/api/video/${room}`)
      await once(socket, 'open')
      socket.terminate()
    }
    if ((await countRequests()).filter((count, n) => count !== before[n]).length !== 1) split += 1
  }
  const janus = new WebSocket(`ws://${JANUS_HOST}:${JANUS_PORT}`, 'janus-protocol')
  await once(janus, 'open')
  const createSession = async (apisecret: string) => {
    janus.send(JSON.stringify({ janus: 'create', transaction: randomUUID(), apisecret }))
    return (JSON.parse(String((await once(janus, 'message'))[0])) as { janus: string }).janus
  }
  const answers = [await createSession(JANUS_SECRET), await createSession('wrong')]
  janus.terminate()
  return [
    { question: 'video rooms that are split between processes', looked: rooms.length, wrong: split },
    verdict('Janus refuses its secret, or accepts another', answers.join() === 'success,error'),
  ]
}

/** Signs out on one machine while the other has the session in its cache, which would otherwise last ten seconds. */
export async function checkRevocation({ cluster }: TestCluster, { token, device }: Credentials): Promise<ConsistencyResult> {
  const [first, second] = cluster.settings.APP_HOSTS.map((host) => `http://${host}:8081/api`)
  const headers = { cookie: `yigongli=${token}`, 'x-device-id': device, 'content-type': 'application/json' }
  const getStatus = async () => (await fetch(`${second}/me/notifications`, { headers })).status
  const before = await getStatus()
  await fetch(`${first}/sign-out`, { method: 'POST', headers, body: '{}' })
  const isRevoked = await waitUntil('401', async () => (await getStatus()) === 401, 2000).then(
    () => true,
    () => false,
  )
  return verdict('a revoked session works in another process', before === 200 && isRevoked)
}
