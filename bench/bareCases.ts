/**
 * Baseline handlers for opening a case at a counter and for taking a step. They do the real server's reads and writes one statement at a
 * time, without encryption, authentication, row-level security or projections. The real server combines or skips some of the statements.
 */
import { randomBytes, randomInt } from 'node:crypto'
import type pg from 'pg'

type RunQuery = (name: string, text: string, values: unknown[]) => Promise<Record<string, unknown>[]>
type EventAndAuditSql = (type: string, operation: string, about: [string, string, string, string, string]) => string

interface CaseRequest {
  county: string
  id: string
  office: string
  path: string
  account: string
  areaCode: unknown
  answers: unknown
}

const listOffices = (query: RunQuery, { areaCode }: CaseRequest) =>
  query(
    'offices',
    `select g.id, g.path, g.name from areas.area own join areas.area a on a.code = any (own.above || own.code)
     join agencies.charge c on c.area_code = a.code join agencies.agency g on g.id = c.agency_id where own.code = $1 and c.matter = any ($2)`,
    [areaCode, ['ANY', 'DISABILITY', 'CIVIL_AFFAIRS', 'FINANCE']],
  )

/** Updates the case, assigns the next task, looks up the office's staff and reads the data for the response. */
async function advanceCase(query: RunQuery, { county, id, office, path }: CaseRequest, entries: number): Promise<void> {
  await query('place', 'update cases.case set look_on = current_date + 8, entries = $3 where county = $1 and id = $2', [
    county,
    id,
    entries,
  ])
  const above = path.split('/').map((_, n, parts) => `${parts.slice(0, n).join('/')}/`)
  await query('above', 'select id, name, path from agencies.agency where path = any($1::text[])', [above])
  await query('who', 'select a.id, a.name from platform.post p join platform.account a on a.id = p.account_id where p.node_id = $1', [
    office,
  ])
  await query(
    'turn',
    `insert into cases.turn (county, id, case_id, side, node_id, path, since, first) select $1, gen_random_uuid(), $2, 'town', $3, $4, current_date, false
     where not exists (select from cases.turn where county = $1 and case_id = $2 and side = 'town' and done_on is null)`,
    [county, id, office, path],
  )
  await query('waiting', 'select side, node_id from cases.turn where county = $1 and case_id = $2 and done_on is null', [county, id])
  await query(
    'alike',
    `select k.number from cases.concerning(array(select identity_hash from cases.concerned where county = $1 and case_id = $2)) c
     join cases.case k on k.county = c.county and k.id = c.case_id where k.procedure = 'disability-subsidy' and k.id <> $2 and k.closed_on is null`,
    [county, id],
  )
}

const insertEntry = (
  query: RunQuery,
  { county, id, office, account, answers }: CaseRequest,
  place: number,
  [step, side, state]: string[],
) =>
  query(
    'entry',
    `insert into cases.entry (county, id, case_id, place, step, side, node_id, account_id, on_day, state, answers)
     values ($1, gen_random_uuid(), $2, $3, $4, $5, $6, $7, current_date, $8, $9)`,
    [county, id, place, step, side, office, account, state, Buffer.from(JSON.stringify(answers))],
  )

async function openCase(query: RunQuery, input: CaseRequest): Promise<void> {
  const { county, id, office, path, areaCode, answers } = input
  const identity = Buffer.from(`bare ${(answers as { person: { identityNumber: string } }).person.identityNumber}`)
  const [person] = await query(
    'person',
    `with known as (select id from persons.person where identity_hash = $1 and proven_on is not null for key share),
       made as (insert into persons.person (id, name, identity_sealed, identity_hash, proven_on)
         select gen_random_uuid(), '李老根', $1, $1, current_date where not exists (select from known) returning id)
     select id from known union all select id from made`,
    [identity],
  )
  await query('lock', 'select pg_advisory_xact_lock(hashtextextended($1, 0))', [id])
  await query('before', 'select applicant_id from cases.case where id = $1', [id])
  await listOffices(query, input)
  const number = `${county}${randomInt(3e10, 1e11)}`
  await query('number', 'select from cases.case where county = $1 and number = $2', [county, number])
  await query(
    'case',
    `insert into cases.case (county, id, number, procedure, version, state, area_code, received_by, applicant_id, opened_on)
     values ($1, $2, $3, 'disability-subsidy', 1, 'RECEIVED', $4, $5, $6, current_date)`,
    [county, id, number, areaCode, office, person?.id],
  )
  await query(
    'looking',
    `insert into cases.turn (county, id, case_id, side, node_id, path, person_id, since, done_on)
     values ($1, gen_random_uuid(), $2, 'citizen', $3, $4, null, current_date, current_date), ($1, gen_random_uuid(), $2, 'citizen', null, null, $5, current_date, current_date)`,
    [county, id, office, path, person?.id],
  )
  await insertEntry(query, input, 1, ['open', 'citizen', 'RECEIVED'])
  await query(
    'concerned',
    `insert into cases.concerned (county, case_id, opened_on, field, name, identity_hash) values ($1, $2, current_date, 'person', '李老根', $3)`,
    [county, id, identity],
  )
  await query('counties', 'update persons.person set counties = counties || $1::text where id = $2 and not $1 = any(counties)', [
    county,
    person?.id,
  ])
  await advanceCase(query, input, 1)
}

/** Takes a step that does not change the case's state. */
async function takeStep(query: RunQuery, input: CaseRequest): Promise<void> {
  const { county, id, office } = input
  await query(
    'side',
    'select side from cases.turn where case_id = $1 and county in (select county from cases.case where id = $1) and node_id = $2',
    [id, office],
  )
  await query('held', 'select * from cases.case where county = $1 and id = $2 for update', [county, id])
  await listOffices(query, input)
  const { length } = await query('entries', 'select * from cases.entry where county = $1 and case_id = $2 order by place', [county, id])
  await query('own', 'select from cases.concerned where county = $1 and case_id = $2 and identity_hash = $3', [county, id, randomBytes(32)])
  await insertEntry(query, input, length + 1, ['move', 'town', 'VISIT'])
  await query(
    'ended',
    `update cases.turn set done_on = current_date where county = $1 and case_id = $2 and done_on is null and side <> 'town'`,
    [county, id],
  )
  await advanceCase(query, input, length + 1)
}

/**
 * Returns the handlers by route name.
 * @param recorded builds the SQL for the event and the audit row
 */
export function createCaseHandlers(pool: pg.Pool, recorded: EventAndAuditSql) {
  const createHandler =
    (operation: string, work: typeof openCase) =>
    async (
      [county = '', id = '', office = '', encodedPath = '', account = '']: string[],
      { areaCode, answers }: Record<string, unknown>,
    ) => {
      const client = await pool.connect()
      const query: RunQuery = async (name, text, values) => (await client.query({ name: `case ${name}`, text, values })).rows
      const path = encodedPath.replaceAll('~', '/')
      try {
        await client.query('begin')
        await work(query, { county, id, office, path, account, areaCode, answers })
        const text = `with t as (select 1), ${recorded('cases.case.moved', operation, ['$2', '$3', '$4::text', '$5', "'{}'"])} select 1`
        await query(operation, text, [county, id, office, path, account])
        await client.query('commit')
        return { id }
      } finally {
        client.release()
      }
    }
  return { 'case-alike': createHandler('cases.openCase', openCase), 'step-alike': createHandler('cases.takeStep', takeStep) }
}
