/**
 * `npm run bench -- search`: times the first 200 tuning questions, except those about figures, on a new installation and again with 100,000
 * documents and 4,760 service items. The documents are made of sentences of the answers and guides, so far more of them match than real
 * ones would.
 * Target: p95 100 ms.
 */
import { search } from '#contract/data/search'
import { listItems } from '#contract/public-services/services'
import { itemsOn } from '#procedures/definitions'
import { dayOf, nationalDefault } from '#rules'
import { answerDocuments } from '#search/answers'
import { withConnection } from '../../server/postgres.ts'
import { call, waitForIdle } from '../api.ts'
import { type Installation, withInstallation } from '../installation.ts'
import { vacuum } from '../province.ts'
import { startServer } from '../server.ts'
import { describeMachine, formatNumber, formatTable } from '../table.ts'
import { readQuestions } from './questions.ts'

const items = itemsOn(dayOf(new Date()))
const questions = readQuestions('tuning')
  .slice(0, 200)
  .filter(({ group }) => group !== 'figure')

/** Adds 50,000 articles of news and 50,000 of local documents, all readable by the asker, and offers the example items. */
async function fill({ environment, topId }: Installation): Promise<void> {
  const texts = [...answerDocuments(nationalDefault, 'phone').map(({ text }) => text.zh), ...items.map(({ about }) => about.zh)]
  const sentences = [...new Set(texts.flatMap((text) => text.split(/(?<=。)/)))]
  const examples = items.filter(({ example }) => example).map((item) => ({ ...item, example: undefined, version: 2 }))
  await withConnection(environment.url, async (client) => {
    await client.query(
      `insert into services.version (code, version, from_day, item, amendment_id, source, by_name, content_hash)
      select item ->> 'code', 2, (item ->> 'from')::date, item, $2, 'bench', 'bench', '' from json_array_elements($1::json) item`,
      [JSON.stringify(examples), topId],
    )
    await client.query(`set gin_pending_list_limit = '256MB'; set work_mem = '512MB'`)
    await client.query(
      `create temporary table generated as
      with sentence as (select * from unnest($1::text[]) with ordinality s (text, place))
      select n, md5(n::text)::uuid as id, left(min(text) filter (where k = 0), 18) || n as title, string_agg(text, '') as text
      from generate_series(0, 99999) n cross join generate_series(0, 7) k
      join sentence on place = 1 + abs(hashint4(n * 8 + k)::bigint) % $2 group by n`,
      [sentences, sentences.length],
    )
    await client.query(`
      insert into news.publication (id, kind, revision, organisation_id, audience_path, channel_id, title, summary, search_text, content, published_at)
      select id, 'article', 1, '${topId}', '', 'DAILY', title, '', title || text, '{}', now() - n * interval '1 hour' from generated where n < 50000;
      insert into news.placement (item_id, organisation_id, county, channel_id) select id, organisation_id, '532530', channel_id from news.publication;
      insert into knowledge.document (id, organisation_id, kind, title, document_no, audience, effective_from, content_hash)
      select id, '${topId}', 'DOCUMENT', title, '', 'STAFF', '2020-01-01', '' from generated where n >= 50000 and n % 25 = 0;
      insert into knowledge.passage (document_id, number, label, title, text)
      select md5((n - n % 25)::text)::uuid, n % 25 + 1, '', title, text from generated where n >= 50000`)
  })
  await vacuum(environment.url)
}

/** Asks each question once, after one search that builds the indexes. */
async function measure(installation: Installation, documents: number): Promise<string[]> {
  const { server, importer } = installation
  await waitForIdle(installation)
  const times: number[] = []
  for (const { q } of [{ q: 'yure' }, ...questions]) {
    const start = performance.now()
    await call(server, importer, search, { params: {}, query: { q } })
    times.push(performance.now() - start)
  }
  const { total } = await call(server, importer, listItems, { params: {} })
  const sorted = times.slice(1).toSorted((a, b) => a - b)
  const figures = [times[0], ...[0.5, 0.95, 1].map((share) => sorted[Math.ceil(sorted.length * share) - 1])]
  return [formatNumber(documents), formatNumber(total), ...figures.map((ms = 0) => `${ms.toFixed(0)} ms`)]
}

await withInstallation(async (installation) => {
  const empty = await measure(installation, 0)
  await installation.server.stop()
  await fill(installation)
  const server = await startServer(installation.environment.dataDir, installation.environment.url)
  const full = await measure({ ...installation, server }, 100_000).finally(() => server.stop())
  console.log(`${describeMachine()}\n\n${formatTable(['Documents', 'Items', 'First search', 'p50', 'p95', 'Slowest'], [empty, full])}`)
})
