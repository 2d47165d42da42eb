/** Checks heavy reads against the real standbys. */
import { openPool, sql, StandbyReader } from '#platform'
import { withConnection } from '../../server/postgres.ts'
import type { ConsistencyResult } from '../consistencyChecks.ts'
import { type TestCluster, verdict } from './testCluster.ts'

export async function checkStandbyReads({ cluster, environment: { url } }: TestCluster): Promise<ConsistencyResult[]> {
  const primary = openPool(url, 'owner', 1)
  const reader = new StandbyReader(primary, openPool(url.replace(':5000/', ':5001/'), 'owner', 1), () => {})
  const execute = (text: string, on = url) => withConnection(on, (client) => client.query(text))
  const writeAndRead = async (n: number) => {
    await execute(`insert into bench.standby_probe values (${n})`)
    return reader.read((ctx) =>
      ctx.get(sql<{ last: number; isStandby: boolean }>`select max(n) as last, pg_is_in_recovery() as is_standby from bench.standby_probe`),
    )
  }
  const onStandbys = async (text: string) => {
    for (const host of await cluster.listDatabaseHosts('replica')) await execute(text, url.replace(/@[^/]+/, `@${host}:5432`))
  }
  await execute('create table bench.standby_probe (n int)')
  const reads = []
  for (let n = 0; n < 20; n += 1) reads.push(await writeAndRead(n))
  await onStandbys('select pg_wal_replay_pause()')
  const whileBehind = await writeAndRead(20)
  await onStandbys('select pg_wal_replay_resume()')
  await Promise.all([reader.close(), primary.end()])
  return [
    verdict('no heavy read runs on a standby', reads.some(({ isStandby }) => isStandby)), // prettier-ignore
    {
      question: 'heavy reads that miss the latest write',
      looked: 21,
      wrong: [...reads, whileBehind].filter(({ last }, n) => last !== n).length,
    },
  ]
}
