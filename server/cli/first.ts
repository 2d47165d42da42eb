/**
 * `npm run first -- --organisation 中共云南省委员会 --short 云南省委 --area 530000000000 --name 张三 --phone 13…`
 * The command-line alternative to the wizard, and the only way on the intranet: it creates the key file, the areas, the top organisation and one
 * security administrator. Run it again with the same organisation to add a second administrator, who approves the first one's grants.
 *
 * `npm run first -- --name 李四 --phone 13… [--role ORG_DEPARTMENT]` rescues an installation whose last administrator is gone.
 */
import { randomUUID } from 'node:crypto'
import { parseArgs } from 'node:util'
import { z } from 'zod'
import { Phone } from '#contract/portal/identity'
import { roles, rolesWith } from '#contract/roles'
import { requestStaffingCheck } from '#modules/core/staffing'
import { findSeparationError } from '#modules/portal/identity'
import { type Context, findSignInPolicy, notify, type Services, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { fullName } from '#modules/directory/organisations'
import { createTopOrganisation } from '#modules/administration/setup'
import { withInstallation } from './install.ts'
import { describeFailure } from '../describeFailure.ts'
import { openYigongli } from '../open.ts'
import { issuePassword } from './password.ts'

const CliOptions = z.object({
  organisation: z.string().min(2).max(80).optional(),
  short: z.string().min(2).max(40).optional(),
  area: z
    .string()
    .regex(/^\d{12}$/, '--area 是 12 位区划代码 / must be a 12-digit area code')
    .optional(),
  name: z.string().min(2).max(40),
  phone: Phone,
  role: z.enum(['SECURITY_ADMIN', 'ORG_DEPARTMENT']).default('SECURITY_ADMIN'),
})
type CliOptions = z.output<typeof CliOptions>

const usage = [
  '用法 / Usage: npm run first -- --organisation 全称 --short 简称 --area 区划代码 --name 姓名 --phone 手机号',
  '补设管理员 / To add an administrator: npm run first -- --name 姓名 --phone 手机号 [--role ORG_DEPARTMENT]',
].join('\n')

function parseOptions(): CliOptions {
  const option = { type: 'string' } as const
  const { values } = parseArgs({
    options: { organisation: option, short: option, area: option, name: option, phone: option, role: option },
  })
  const parsed = CliOptions.safeParse(values)
  if (parsed.success) return parsed.data
  throw new Error([...parsed.error.issues.map((issue) => `--${issue.path.join('.')}: ${issue.message}`), usage].join('\n'))
}

/**
 * Returns the id of the top organisation, and creates it if there is none.
 * @throws Error if a different top organisation exists
 */
async function ensureTopOrganisation(ctx: Context, services: Services, { organisation, short, area }: CliOptions): Promise<string> {
  const existing = await ctx.find(sql<{ id: string; nameFull: string }>`
    select id, name_full from organisations.organisation where parent_id is null`)
  if (existing !== undefined) {
    if (organisation === undefined || fullName(existing.nameFull) === fullName(organisation)) return existing.id
    throw new Error(`最上级党组织已是${existing.nameFull} / a different top organisation already exists`)
  }
  if (organisation === undefined || short === undefined || area === undefined)
    throw new Error(`尚无党组织，请填写 --organisation、--short 和 --area / these options are required for a new installation\n${usage}`)
  const input = { nameFull: organisation, shortName: short, kind: 'LOCAL_COMMITTEE', sector: 'GOV', areaCode: area } as const
  return (await createTopOrganisation(ctx, services, input)).id
}

/**
 * Appoints an administrator at the top organisation. Repeating it adds no second post.
 * @returns the account's name, which an existing account keeps, and the number of people who can approve posts afterwards
 * @throws Error if the person holds an incompatible post
 */
async function appointAdministrator(
  ctx: Context,
  services: Services,
  input: CliOptions,
): Promise<{ name: string; administrators: number }> {
  const nodeId = await ensureTopOrganisation(ctx, services, input)
  const accountId = await services.identity.ensureAccount(ctx, {
    id: randomUUID(),
    name: input.name,
    phone: input.phone,
    subjectId: null,
  })
  const { name } = await ctx.get(sql<{ name: string }>`select name from platform.account where id = ${accountId}`)
  const top = await ctx.get(sql<{ name: string; county: string; path: string }>`
    select short_name as name, county, path from organisations.organisation where id = ${nodeId}`)
  const posts = await services.identity.posts(ctx, accountId)
  const conflict = findSeparationError(posts, input.role)
  if (conflict !== undefined) throw new Error(`${conflict.zh}请另选一人 / ${conflict.en} Choose another person.`)
  const { id = randomUUID(), from = dayOf(ctx.now) } = posts.find(({ role, node }) => role === input.role && node.id === nodeId) ?? {}
  await services.identity.putPost(ctx, { id, accountId, role: input.role, nodeId, from, until: null, grantedBy: null })
  await requestStaffingCheck(ctx, { id: nodeId, path: top.path })
  ctx.after(() => services.forget(accountId))
  ctx.audit({ operation: 'identity.grantPost', county: top.county, subjectId: accountId, rows: 1 })
  const admins = await ctx.query(sql<{ accountId: string; role: string }>`
    select distinct account_id, role from platform.post
    where role = any(${[...rolesWith('agree:post'), 'AUDITOR']}::text[]) and node_id = ${nodeId} and (until_day is null or until_day >= platform.today())`)
  // An operator can run this at any time, so notify the administrators and auditors.
  await notify(
    ctx,
    admins.map((admin) => ({
      accountId: admin.accountId,
      kind: 'identity.post',
      title: {
        zh: `${name}已任${top.name}${roles[input.role].zh}`,
        en: `${name} is now ${roles[input.role].en.toLowerCase()} at ${top.name}`,
      },
      body: {
        zh: '该岗位由运维人员在服务器上授予。如有疑问，请立即核实。',
        en: 'An operator granted this role on the server. If this is unexpected, verify it now.',
      },
      because: { zh: '您负责复核或审计本平台的岗位。', en: 'You approve or audit this platform’s roles.' },
      href: '/me',
      once: `identity.first:${accountId}:${dayOf(ctx.now)}`,
    })),
  )
  return { name, administrators: new Set(admins.filter(({ role }) => role !== 'AUDITOR').map((admin) => admin.accountId)).size }
}

try {
  const input = parseOptions()
  await withInstallation(async ({ config, url, pool, hasNewKeys }) => {
    if (hasNewKeys) console.log(`已生成密钥文件，请单独备份 / key file created; back it up separately: ${config.keyFile}`)
    const app = await openYigongli(config, url)
    try {
      const { name, administrators } = await transact(pool, (ctx) => appointAdministrator(ctx, app.services, input))
      console.log(`${name}已任${roles[input.role].zh} / ${name} now has the role “${roles[input.role].en}”`)
      if (name !== input.name)
        console.log(
          `! 该手机号的账号姓名不是${input.name}，号码有误的请终止该岗位 / the account has another name; end the role if the number is wrong`,
        )
      if (config.zone === 'intranet') console.log(await issuePassword(app, input.phone))
      else if (config.smsUrl === undefined)
        console.log(`未配置短信的，请生成登录密码 / SMS is not configured, so create a password: npm run password -- ${input.phone}`)
      if ((await transact(pool, findSignInPolicy))?.enabled !== true)
        console.log(
          '! 登录策略未启用，请安全管理员登录后在待办事项中启用 / the sign-in policy is off; the security administrator has a task to turn it on',
        )
      if (administrators < 2) {
        console.log(
          '支部以外的岗位须双人复核：请使用另一人的 --name 和 --phone 再次运行 / roles above branch level need a second approver: run this again with another --name and --phone',
        )
      }
    } finally {
      await app.close()
    }
  })
} catch (error) {
  console.error(describeFailure(error))
  process.exitCode = 1
}
