/**
 * Generates ten years of a province's cases as the application would store them: a key per case, encrypted answers and personal numbers,
 * tasks, and a packed timeline for old cases. Half are subsidies (eight entries, five offices), half senior cards (two entries). The people
 * are fictitious and their identity numbers cannot exist.
 */
import { randomUUID } from 'node:crypto'
import { agencies, agencyId } from '#modules/directory/agencies'
import { type EntryRow, createCaseKey, encryptAnswers, packEntries } from '#modules/core/cases'
import { type Context, createSessionToken, readSecrets, type Services, sql, transact } from '#platform'
import type { Answers } from '#procedures'
import { checkCharacter, ruleInteger, nationalDefault } from '#rules'
import { type BenchEnvironment, openOwnerPool } from './environment.ts'
import { bulkLoad } from './province.ts'

const msPerDay = 86_400_000
const batchSize = 2000

/**
 * Generates the cases unless some exist.
 * @param years length of the history
 * @returns the duration in seconds, or 0 if cases existed
 */
export async function buildCases({ url, dataDir }: Pick<BenchEnvironment, 'url' | 'dataDir'>, cases: number, years = 10): Promise<number> {
  const pool = openOwnerPool(url)
  const began = performance.now()
  try {
    return await transact(pool, async (ctx) => {
      if ((await ctx.find(sql`select from cases.case limit 1`)) !== undefined) return 0
      await agencies.seed?.(ctx, {} as never)
      const { ids } = await ctx.get(sql<{ ids: string[] }>`select array(select id from agencies.agency) as ids`)
      await addOfficers(ctx, dataDir, ids)
      await ctx.query(sql`
        update platform.post p set role = 'AGENCY_HEAD' from agencies.agency g where g.id = p.node_id and g.kind = 'GOVERNMENT'`)
      await bulkLoad(ctx, 'cases.case', () => addCases(ctx, { secrets: readSecrets(undefined, dataDir) }, cases, years))
      return (performance.now() - began) / 1000
    })
  } finally {
    await pool.end()
  }
}

/** Adds a signed-in officer to each office that has none, and lists the officers in `bench.officer`. */
export async function addOfficers(ctx: Context, dataDir: string, offices: readonly string[]): Promise<void> {
  const secrets = readSecrets(undefined, dataDir)
  await ctx.query(sql`create schema if not exists bench`)
  await ctx.query(sql`create table if not exists bench.officer (id uuid, node_id uuid, token text)`)
  const chosen = await ctx.query(sql<{ id: string; nodeId: string }>`
    select md5(id::text || 'officer')::uuid as id, id as "nodeId" from unnest(${offices}::uuid[]) id
    where id not in (select node_id from bench.officer)`)
  const tokens = chosen.map(({ id }) => createSessionToken(secrets, id))
  const officerRows = sql`unnest(${chosen.map(({ id }) => id)}::uuid[], ${chosen.map(({ nodeId }) => nodeId)}::uuid[], ${tokens}::text[]) as g(id, node_id, token)`
  await ctx.query(sql`insert into bench.officer select * from ${officerRows}`)
  await ctx.query(
    sql`insert into platform.account (id, name, phone_hash, phone_sealed) select id, '办事员', sha256(token::bytea), '\\x00' from ${officerRows}`,
  )
  await ctx.query(
    sql`insert into platform.post (id, account_id, role, node_id, from_day) select id, id, 'CASE_OFFICER', node_id, '2020-01-01' from ${officerRows}`,
  )
  await ctx.query(sql`
    insert into platform.session (id, account_id, token_hash, device_id, used_on, expires_at)
    select id, id, sha256(token::bytea), id, platform.today(), platform.now() + interval '100 days' from ${officerRows}`)
}

/** The inserted columns and their types by table, in the order of the values. */
const columns = {
  'persons.person': 'id uuid, name text, identity_sealed bytea, identity_hash bytea, proven_on date',
  'cases.case':
    'county text, id uuid, number text, procedure text, version int, state text, area_code text, received_by uuid, applicant_id uuid, opened_on date, due_on date, closed_on date, entries int, key_sealed bytea, secret_sealed bytea, secret_hash bytea, packed boolean',
  'cases.concerned':
    'county text, case_id uuid, opened_on date, field text, name text, identity_sealed bytea, identity_hash bytea, phone_sealed bytea, phone_hash bytea',
  'cases.turn':
    'county text, id uuid, case_id uuid, side text, node_id uuid, path text, person_id uuid, since date, due_on date, done_on date, first boolean',
  'cases.entry':
    'county text, id uuid, case_id uuid, place int, step text, side text, node_id uuid, account_id uuid, on_day date, at timestamptz, state text, answers bytea',
  'cases.packed': 'county text, case_id uuid, entries bytea',
}
type RowsByTable = Record<keyof typeof columns, unknown[][]>

interface Office {
  id: string
  path: string
  /** The officer's account. */
  accountId: string
}

interface Province {
  keys: Pick<Services, 'secrets'>
  /** The villages of each county, with the office that acts for each side of their cases. */
  counties: { code: string; offices: Record<string, Office | undefined> }[][]
  now: number
  packedUntil: string
  /** The receipt code, encrypted and hashed. All cases share it, because only its size matters. */
  receipt: Buffer[]
}

async function addCases(ctx: Context, keys: Province['keys'], cases: number, years: number): Promise<void> {
  const all = await ctx.query(
    sql<Office>`select g.id, g.path, f.id as account_id from agencies.agency g join bench.officer f on f.node_id = g.id`,
  )
  const byId = new Map(all.map((office) => [office.id, office]))
  const villages = await ctx.query(sql<{ code: string }>`select code from areas.area where level = 'VILLAGE' order by code`)
  const served = villages.map(({ code }) => {
    const at = (digits: number, matter?: string) => byId.get(agencyId(code.slice(0, digits).padEnd(12, '0'), matter))
    const civil = at(6, 'CIVIL_AFFAIRS')
    return {
      code,
      offices: { station: at(12), town: at(9), federation: at(6, 'DISABILITY'), civil, head: civil, finance: at(6, 'FINANCE') },
    }
  })
  const now = ctx.now.getTime()
  const counties = [...Map.groupBy(served, ({ code }) => code.slice(0, 6)).values()]
  const secret = '0'.repeat(26)
  const receipt = [keys.secrets.seal(secret), keys.secrets.lookup('case', secret)]
  const province = {
    keys,
    counties,
    receipt,
    now,
    packedUntil: dayAt(now - ruleInteger('CASE-PACKED', 'days', nationalDefault) * msPerDay),
  }
  for (let from = 0; from < cases; from += batchSize) {
    const rowsByTable = Object.fromEntries(Object.keys(columns).map((table) => [table, [] as unknown[][]])) as RowsByTable
    for (let n = from; n < Math.min(cases, from + batchSize); n += 1)
      addCase(rowsByTable, province, n, now - ((cases - n) / cases) * years * 365 * msPerDay)
    for (const [table, rows] of Object.entries(rowsByTable)) {
      const typed = columns[table as keyof RowsByTable].split(', ').map((column) => column.split(' '))
      const values = typed.map(([, type = ''], i) => sql`${rows.map((row) => row[i])}::${sql.raw(type)}[]`)
      await ctx.query(
        sql`insert into ${sql.table(table)} (${sql.raw(typed.map(([name]) => name).join())}) select * from unnest(${sql.join(values)})`,
      )
    }
  }
}

/** Returns a pseudo-random number in [0, 1) that depends only on the arguments. */
function hashToFraction(n: number, salt: number): number {
  let mixed = Math.imul(n + 1, 0x9e3779b1) ^ Math.imul(salt, 0x85ebca6b)
  for (const factor of [0x7feb352d, 0x846ca68b]) mixed = Math.imul(mixed ^ (mixed >>> 16), factor)
  return ((mixed ^ (mixed >>> 16)) >>> 0) / 2 ** 32
}

/**
 * Picks an item; a higher `power` favours early items. The largest of 129 counties gets 3.9 %, as in Yunnan, and the surname 李 gets a
 * seventh.
 */
function pickSkewed<T>(choices: ArrayLike<T>, fraction: number, power: number): T {
  return choices[Math.floor(fraction ** power * choices.length)] as T
}

const surnames = '李杨张王陈刘赵罗周黄马何吴徐朱普段胡高郭孙唐白邓和余彭肖尹许苏郑金陶熊田钱袁龙曾'
const givenNames =
  '文秀华国德玉永明云英芳春建正光美兰学荣林志金凤红丽忠琼珍兴家平祥成福绍顺仙富海梅桂贵小发有朝萍艳芬伟军辉东天元清世会菊花昌开自应树加宏庆燕刚勇强斌波涛敏娟'

/** Returns a well-formed identity number that no real person has, because its area code is never issued. */
export function fakeIdentityNumber(n: number): string {
  const born = new Date(Date.UTC(1915, 0, 1 + Math.floor(n / 1000))).toISOString().slice(0, 10).replaceAll('-', '')
  const digits = `530000${born}${String(n % 1000).padStart(3, '0')}`
  return `${digits}${checkCharacter(digits)}`
}

/** The step, the side that takes it, the resulting state and the form values. */
type Step = [step: string, side: string, state: string, answers?: (on: string) => Answers]
const subsidySteps: Step[] = [
  ['open', 'citizen', 'RECEIVED'],
  ['accept', 'town', 'ACCEPTED'],
  ['plan', 'town', 'VISIT', (on) => ({ visitOn: on })],
  ['visit', 'town', 'JOINT', () => ({ found: '家中三口人，本人行动不便，由配偶照料，情况属实', fits: true })],
  ['opine', 'federation', 'JOINT'],
  ['opine', 'civil', 'DECIDING', () => ({ view: '同意' })],
  ['grant', 'head', 'GRANTED', () => ({ monthly: 10_000 })],
  ['pay', 'finance', 'PAID'],
]
const seniorCardSteps: Step[] = [
  ['open', 'citizen', 'CHECK'],
  ['check', 'machine', 'ISSUED'],
]

/** Returns the date in Asia/Shanghai. `dayOf` is too slow here: it would take a tenth of the run time. */
const dayAt = (moment: number): string => new Date(moment + msPerDay / 3).toISOString().slice(0, 10)

/** Returns a time-ordered id (UUIDv7), as devices create them. */
function idAt(moment: number): string {
  const time = Math.floor(moment).toString(16).padStart(12, '0')
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`
}

/**
 * @param n index of the case; every second case has an applicant who applied before
 * @param began ms since 1970
 */
function addCase(rowsByTable: RowsByTable, { keys, counties, now, packedUntil, receipt }: Province, n: number, began: number): void {
  const { secrets } = keys
  const personIndex = n % 2 === 0 ? n / 2 : Math.floor((hashToFraction(n, 1) * n) / 2)
  const { code, offices } = pickSkewed(pickSkewed(counties, hashToFraction(personIndex, 2), 1.5), hashToFraction(personIndex, 3), 1.5)
  const name = `${pickSkewed(surnames, hashToFraction(personIndex, 4), 1.9)}${pickSkewed(givenNames, hashToFraction(personIndex, 5), 1.3)}${personIndex % 5 === 0 ? '' : pickSkewed(givenNames, hashToFraction(personIndex, 6), 1.3)}`
  const person = { name, identityNumber: fakeIdentityNumber(personIndex), phone: `198${String(personIndex).padStart(8, '0')}` }
  const personId = `00000000-0000-7000-a000-${personIndex.toString(16).padStart(12, '0')}`
  const [county, id, openedOn] = [code.slice(0, 6), idAt(began), dayAt(began)]
  const isSubsidy = hashToFraction(n, 7) < 0.5
  const steps = isSubsidy ? subsidySteps : seniorCardSteps
  const opening = isSubsidy
    ? { person, kinds: ['LIVING'], grade: String(1 + (n % 4)), lowIncome: true, account: `623000${String(personIndex).padStart(10, '0')}` }
    : { person, age: 60 + (personIndex % 30) }
  const counter = hashToFraction(n, 8) < 0.8 ? offices['station'] : offices['town']
  const pace = isSubsidy ? (0.5 + hashToFraction(n, 9) * 3) * msPerDay : 1
  const rows = steps.flatMap(([step, side, state, answers], i): EntryRow[] => {
    const at = new Date(began + i * pace)
    if (at.getTime() > now) return []
    const [office, on] = [i === 0 ? counter : offices[side], dayAt(at.getTime())]
    const by = { nodeId: office?.id ?? null, accountId: office?.accountId ?? null, byName: null }
    return [
      { id: idAt(at.getTime()), step, side, ...by, on, at: at.toISOString(), state, answers: i === 0 ? opening : (answers?.(on) ?? {}) },
    ]
  })
  const last = rows.at(-1)
  const closedOn = rows.length === steps.length ? (last?.on ?? null) : null
  const packed = closedOn !== null && closedOn <= packedUntil
  const number = `${county}${openedOn.slice(2, 4)}${openedOn.slice(5, 7)}${String((n * 7_654_321) % 10_000_000).padStart(7, '0')}`
  const { key, sealed } = createCaseKey(keys)
  const identity = [secrets.seal(person.identityNumber), secrets.lookup('identity', person.identityNumber)]
  const dueOn = isSubsidy ? dayAt(began + 30 * msPerDay) : null
  const procedure = isSubsidy ? 'disability-subsidy' : 'senior-card'
  if (n % 2 === 0) rowsByTable['persons.person'].push([personId, name, ...identity, openedOn])
  // prettier-ignore
  rowsByTable['cases.case'].push([county, id, number, procedure, 1, last?.state, code, offices['town']?.id, personId, openedOn, dueOn, closedOn, rows.length, sealed, ...receipt, packed])
  rowsByTable['cases.concerned'].push([
    county,
    id,
    openedOn,
    'person',
    name,
    ...identity,
    secrets.seal(person.phone),
    secrets.lookup('phone', person.phone),
  ])
  if (packed) rowsByTable['cases.packed'].push([county, id, packEntries(key, id, rows)])
  for (const [i, row] of packed ? [] : rows.entries()) {
    const answers = encryptAnswers(key, row.id, row.answers)
    rowsByTable['cases.entry'].push([
      county,
      row.id,
      id,
      i + 1,
      row.step,
      row.side,
      row.nodeId,
      row.accountId,
      row.on,
      row.at,
      row.state,
      answers,
    ])
  }
  const officesWithTask = new Set<Office | undefined>()
  const addTask = (side: string, office: Office | undefined, since: string, due: string | null, done: string | null) => {
    const assignee = [office?.id ?? null, office?.path ?? null, office === undefined ? personId : null]
    if (!packed || !officesWithTask.has(office))
      rowsByTable['cases.turn'].push([county, idAt(began), id, side, ...assignee, since, due, done, !officesWithTask.has(office)])
    officesWithTask.add(office)
  }
  for (const office of new Set([undefined, counter, offices['town']])) addTask('citizen', office, openedOn, null, openedOn)
  for (const [i, { on }] of isSubsidy ? rows.entries() : []) {
    const [, side] = steps[i + 1] ?? []
    if (side !== undefined) addTask(side, offices[side], on, dueOn, rows[i + 1]?.on ?? null)
  }
}
