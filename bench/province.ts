/** Generates a province's organisations, members and gatherings with bulk SQL. The people and their identity numbers are fictitious. */
import { randomUUID } from 'node:crypto'
import { areas, listAreasOfLevel } from '#modules/directory/areas'
import { addOrganisations, type NewOrganisation, pathUnder, recountAll } from '#modules/directory/organisations'
import { type Context, type RawBuilder, sql, transact } from '#platform'
import { withConnection } from '../server/postgres.ts'
import { openOwnerPool } from './environment.ts'

export interface ProvinceSize {
  /** Branches under the committees of the townships, at most ten in a village. */
  branches: number
  members: number
  gatherings: number
}

/** Name suffixes of a village's branches. They make searches realistic. */
const branchNames = ['党支部', '第一党支部', '第二党支部', '第三党支部', '养殖协会党支部', '茶叶合作社党支部', '小学党支部', '卫生院党支部', '退休干部党支部', '企业联合党支部'] // prettier-ignore

/**
 * Generates the missing data, one transaction per step.
 * @returns the duration of each step that ran, in seconds
 */
export async function buildProvince(url: string, size: ProvinceSize): Promise<{ step: string; seconds: number }[]> {
  const pool = openOwnerPool(url)
  const timings: { step: string; seconds: number }[] = []
  const steps: [step: string, table: string, work: (ctx: Context) => Promise<unknown>][] = [
    ['areas', 'areas.area', (ctx) => areas.seed?.(ctx, {} as never) ?? Promise.resolve()],
    ['organisations', 'organisations.organisation', (ctx) => addTree(ctx, size.branches)],
    ['members', 'members.member', (ctx) => addMembers(ctx, size.members)],
    ['gatherings', 'meetings.gathering', (ctx) => addGatherings(ctx, size.gatherings)],
  ]
  try {
    for (const [step, table, work] of steps) {
      const began = performance.now()
      const built = await transact(pool, async (ctx) => {
        const { there } = await ctx.get(sql<{ there: boolean }>`select exists (select from ${sql.table(table)}) as there`)
        if (!there) await bulkLoad(ctx, table, () => work(ctx))
        return !there
      })
      if (built) timings.push({ step, seconds: (performance.now() - began) / 1000 })
    }
    if (timings.length > 0) await vacuum(url)
  } finally {
    await pool.end()
  }
  return timings
}

/** Deletes the villages without a branch, so that the server's first start need not create 15,000 service stations. */
export const deleteUnusedVillages = (url: string): Promise<unknown> =>
  withConnection(url, (client) =>
    client.query(`delete from areas.area where level = 'VILLAGE' and code not in (select area_code from organisations.organisation)`),
  )

/** Updates the visibility map and statistics as autovacuum eventually would, then flushes pending writes to disk. */
export async function vacuum(url: string): Promise<void> {
  const pool = openOwnerPool(url)
  const client = await pool.connect()
  await client.query('vacuum analyze')
  await client.query('checkpoint')
  client.release()
  await pool.end()
}

/**
 * Runs `work` without foreign key checks, because generated rows are correct by construction. For a large table that is empty, drops the
 * schema's indexes and rebuilds them afterwards, except those behind constraints. Without this, a full province takes hours.
 */
export async function bulkLoad(ctx: Context, table: string, work: () => Promise<unknown>): Promise<void> {
  const [schema = ''] = table.split('.')
  const indexes = await ctx.query(sql<{ name: string; definition: string }>`
    select i.indexrelid::regclass::text as name, pg_get_indexdef(i.indexrelid) as definition from pg_index i join pg_class c on c.oid = i.indrelid
    where c.relnamespace = ${schema}::regnamespace and not exists (select from pg_constraint k where k.conindid = i.indexrelid)`)
  await ctx.query(sql`set local session_replication_role = replica`)
  await ctx.query(sql`set local maintenance_work_mem = '1GB'`)
  await ctx.query(sql`set local work_mem = '256MB'`)
  const isFirstLoad = largeTables.has(table) && (await ctx.find(sql`select from ${sql.table(table)} limit 1`)) === undefined
  if (isFirstLoad) for (const { name } of indexes) await ctx.query(sql.raw(`drop index ${name}`))
  await work()
  if (isFirstLoad) for (const { definition } of indexes) await ctx.query(sql.raw(definition))
  await ctx.query(sql`set local session_replication_role = origin`)
}

const largeTables = new Set(['members.member', 'meetings.gathering', 'cases.case', 'reports.report'])

async function addTree(ctx: Context, branches: number): Promise<void> {
  const [province, prefectures, counties, townships, villages] = await Promise.all([
    listAreasOfLevel(ctx, 'PROVINCE'),
    listAreasOfLevel(ctx, 'PREFECTURE'),
    listAreasOfLevel(ctx, 'COUNTY'),
    listAreasOfLevel(ctx, 'TOWNSHIP'),
    listAreasOfLevel(ctx, 'VILLAGE'),
  ])
  const byAreaCode = new Map<string, NewOrganisation>()
  const rows: NewOrganisation[] = []
  const add = (code: string, above: string | undefined, kind: NewOrganisation['kind'], shortName: string): NewOrganisation => {
    const superior = above === undefined ? undefined : byAreaCode.get(above)
    const id = randomUUID()
    const row: NewOrganisation = {
      id,
      nameFull: `中国共产党${shortName}`,
      name: superior === undefined ? shortName : `${superior.shortName}${shortName}`,
      shortName,
      kind,
      sector: 'RURAL',
      unitSituation: 'LEGAL_UNIT',
      units: [],
      parentId: superior?.id ?? null,
      path: pathUnder(superior?.path ?? '', id),
      county: code.slice(0, 6),
      areaCode: code,
      establishedOn: '2010-07-01',
    }
    rows.push(row)
    return row
  }
  for (const { code, shortName } of province) byAreaCode.set(code, add(code, undefined, 'LOCAL_COMMITTEE', `${shortName}委`))
  for (const { code, parentCode, shortName } of [...prefectures, ...counties])
    byAreaCode.set(code, add(code, parentCode ?? '', 'LOCAL_COMMITTEE', `${shortName}委`))
  for (const { code, parentCode, shortName } of townships)
    byAreaCode.set(code, add(code, parentCode ?? '', 'GRASSROOTS_COMMITTEE', `${shortName}党委`))
  let branchCount = 0
  for (const name of branchNames) {
    for (const { code, parentCode, shortName } of villages) {
      if (branchCount >= branches) break
      add(code, parentCode ?? '', 'BRANCH', `${shortName}${name}`)
      branchCount += 1
    }
  }
  for (let i = 0; i < rows.length; i += 5000) await addOrganisations(ctx, rows.slice(i, i + 5000))
  await ctx.query(sql`analyze organisations.organisation`)
  await recountAll(ctx)
  await ctx.query(sql`
    insert into organisations.term (organisation_id, seq, start_on, nominal_end_on)
    select id, 1, platform.today() - 400, platform.today() + 1400 from organisations.organisation`)
}

/** SQL for all branches, numbered so that generated values vary between them. */
const numberedBranches = sql`select o.county, o.id, o.path, row_number() over (order by o.path) as n from organisations.organisation o where o.kind = 'BRANCH'`

async function countBranches(ctx: Context): Promise<number> {
  const { branches } = await ctx.get(
    sql<{ branches: number }>`select count(*)::int as branches from organisations.organisation where kind = 'BRANCH'`,
  )
  return branches
}

const surnames =
  '李li 杨yang 张zhang 王wang 陈chen 刘liu 赵zhao 罗luo 周zhou 黄huang 马ma 何he 吴wu 徐xu 朱zhu 普pu 段duan 胡hu 高gao 郭guo 孙sun 唐tang 白bai 邓deng 和he 刀dao'
const givenCharacters =
  '建jian 秀xiu 文wen 国guo 华hua 志zhi 玉yu 永yong 明ming 云yun 英ying 芳fang 春chun 正zheng 光guang 美mei 兰lan 学xue 荣rong 林lin 金jin 凤feng 红hong 丽li 忠zhong 琼qiong 珍zhen 兴xing 家jia 平ping 祥xiang 成cheng 福fu 海hai 梅mei 强qiang'

/** SQL: one of the characters, followed by its pinyin. Early ones are more frequent, so the commonest name occurs about 4,000 times. */
function pickCharacter(characters: string, salt: number): RawBuilder<unknown> {
  const choices = characters.split(' ')
  return sql`(${choices}::text[])[1 + floor(((abs(hashint8(h * 3 + ${salt})::bigint) % 10000) / 10000.0::float8) ^ 1.4 * ${choices.length}::int)::int]`
}

/** One member in 50 has no telephone and one in 70 no address, so that the quality rules have some findings. */
async function addMembers(ctx: Context, members: number): Promise<void> {
  const each = members / (await countBranches(ctx))
  await ctx.query(sql`
    insert into members.member (county, id, organisation_id, path, name, pinyin, initials, gender, identity_sealed, identity_hash, identity_masked,
      ethnicity, born_on, education, stage, joined_on, full_member_on, landline, address, membership, contact, mobility, content_hash)
    select b.county, gen_random_uuid(), b.id, b.path, left(s, 1) || left(g, 1) || left(t, 1), substr(s, 2) || substr(g, 2) || substr(t, 2),
      substr(s, 2, 1) || substr(g, 2, 1) || substr(t, 2, 1), (1 + h % 2)::text, '\\x00', sha256((b.n || '-' || k)::bytea), '530***********0000',
      '01', born, '61', case when h % 30 = 0 then 'PROBATIONARY' else 'FULL' end, joined, case when h % 30 <> 0 then joined + 365 end,
      case when h % 50 = 7 then '' else '0873-5000000' end, case when h % 70 = 9 then '' else '村民小组' || h % 90 || '号' end,
      'NORMAL', 'IN_CONTACT', case when h % 140 = 0 then 'FLOW_OUT' else 'RESIDENT' end, '\\x00'
    from (${numberedBranches}) b cross join generate_series(1, (floor(b.n * ${each}::float8) - floor((b.n - 1) * ${each}::float8))::int) k
    cross join lateral (select abs(hashint8(b.n * 1000 + k)::bigint) as h offset 0) x
    cross join lateral (
      select ${pickCharacter(surnames, 0)} as s, ${pickCharacter(givenCharacters, 1)} as g, ${pickCharacter(givenCharacters, 2)} as t,
        date '1950-01-01' + (h % 18000)::int as born,
        case when h % 30 = 0 then platform.today() - (h % 360)::int else date '1974-01-01' + (h % 18000)::int end as joined offset 0) y
    order by b.path`)
  await ctx.query(sql`
    insert into members.affiliation (county, member_id, organisation_id, valid_from) select county, id, organisation_id, joined_on from members.member`)
  await ctx.query(sql`
    insert into members.tally (county, organisation_id, path, all_members, full_members, floating)
    select county, organisation_id, path, count(*), count(*) filter (where stage = 'FULL'), count(*) filter (where mobility = 'FLOW_OUT')
    from members.member group by 1, 2, 3`)
}

/** Adds archived gatherings of past years, a month apart in each branch. Each has one segment, and the kinds rotate. */
async function addGatherings(ctx: Context, gatherings: number): Promise<void> {
  const each = Math.max(1, Math.round(gatherings / (await countBranches(ctx))))
  await ctx.query(sql`
    insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, place, planned_start, actual_start, actual_end, held_on,
      confirmed_account_id, confirmed_name, confirmed_at, minutes, digest, expected, present, content_hash)
    select b.county, gen_random_uuid(), b.id, b.path, held || ' ' || title[1 + (k + b.n) % 4], 'ARCHIVED', 'ONSITE', '村委会会议室', start, start, start + interval '2 hours',
      held, b.id, '书记', start + interval '1 day', '学习文件，讨论议题，形成决议。', '\\x00', 15, 11 + (b.n + k) % 5, '\\x00'
    from (${numberedBranches}) b cross join generate_series(1, ${each}) k
    cross join lateral (select date_trunc('day', platform.now()) - (k * 30 - b.n % 28) * interval '1 day' + interval '9 hours' as start) x
    cross join lateral (select (start at time zone 'Asia/Shanghai')::date as held) y
    cross join (select array['支部党员大会', '支部委员会', '党课', '主题党日'] as title) words
    order by b.path`)
  await ctx.query(sql`
    insert into meetings.segment (county, id, gathering_id, kind, place, planned_start, valid, eligible, present, need, rule_id, rule_version)
    select county, gen_random_uuid(), id, case when title like '%大会' then 'GENERAL_MEETING' when title like '%委员会' then 'COMMITTEE_MEETING'
      when title like '%党课' then 'PARTY_LECTURE' else 'THEME_DAY' end, 1, planned_start, true, expected, present, 8, 'MEET-QUORUM', '1' from meetings.gathering`)
}
