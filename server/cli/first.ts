/**
 * `npm run first -- --organisation 中共云南省委员会 --short 云南省委 --area 530000000000 --name 张三 --phone 13…`
 * The command-line alternative to the wizard, and the only way on the intranet: it creates the key file, the areas, the top organisation and one
 * security administrator. Run it again with the same organisation to add a second administrator, who approves the first one's grants.
 */
import { randomUUID } from 'node:crypto'
import { parseArgs } from 'node:util'
import { z } from 'zod'
import { Phone } from '#contract/portal/identity'
import { type Context, notify, type Services, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { fullName } from '#modules/directory/organisations'
import { createTopOrganisation } from '#modules/administration/setup'
import { withInstallation } from './install.ts'
import { openYigongli } from '../open.ts'
import { issuePassword } from './password.ts'

const CliOptions = z.object({
  organisation: z.string().min(2).max(80),
  short: z.string().min(2).max(40),
  area: z.string().regex(/^\d{12}$/, '--area 是 12 位区划代码 / must be a 12-digit area code'),
  name: z.string().min(2).max(40),
  phone: Phone,
})
type CliOptions = z.output<typeof CliOptions>

function parseOptions(): CliOptions {
  const option = { type: 'string' } as const
  const { values } = parseArgs({ options: { organisation: option, short: option, area: option, name: option, phone: option } })
  const parsed = CliOptions.safeParse(values)
  if (parsed.success) return parsed.data
  const usage = '用法 / Usage: npm run first -- --organisation 全称 --short 简称 --area 区划代码 --name 姓名 --phone 手机号'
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
    if (fullName(existing.nameFull) === fullName(organisation)) return existing.id
    throw new Error(`最上级党组织已是${existing.nameFull} / a different top organisation already exists`)
  }
  const input = { nameFull: organisation, shortName: short, kind: 'LOCAL_COMMITTEE', sector: 'GOV', areaCode: area } as const
  return (await createTopOrganisation(ctx, services, input)).id
}

/**
 * Creates a security administrator at the top organisation.
 * @returns the number of security administrators afterwards
 */
async function createSecurityAdmin(ctx: Context, services: Services, input: CliOptions): Promise<number> {
  const nodeId = await ensureTopOrganisation(ctx, services, input)
  const accountId = await services.identity.ensureAccount(ctx, {
    id: randomUUID(),
    name: input.name,
    phone: input.phone,
    subjectId: null,
  })
  await services.identity.putPost(ctx, {
    id: randomUUID(),
    accountId,
    role: 'SECURITY_ADMIN',
    nodeId,
    from: dayOf(ctx.now),
    until: null,
    grantedBy: null,
  })
  ctx.audit({ operation: 'identity.grantPost', county: input.area.slice(0, 6), subjectId: accountId, rows: 1 })
  const admins = await ctx.query(sql<{ accountId: string; role: string }>`
    select distinct account_id, role from platform.post
    where role in ('SECURITY_ADMIN', 'AUDITOR') and node_id = ${nodeId} and (until_day is null or until_day >= platform.today())`)
  // An operator can run this at any time, so notify the security administrators and auditors.
  await notify(
    ctx,
    admins.map((admin) => ({
      accountId: admin.accountId,
      kind: 'identity.post',
      title: { zh: `${input.name}已任${input.short}安全管理员`, en: `${input.name} is now a security administrator of ${input.short}` },
      body: {
        zh: '该岗位由运维人员在服务器上授予。如有疑问，请立即核实。',
        en: 'An operator granted this role on the server. If this is unexpected, verify it now.',
      },
      because: { zh: '您是本平台的安全管理员或审计管理员。', en: 'You are a security administrator or an auditor of this platform.' },
      href: '/me',
      once: `identity.first:${accountId}:${dayOf(ctx.now)}`,
    })),
  )
  return new Set(admins.filter(({ role }) => role === 'SECURITY_ADMIN').map((admin) => admin.accountId)).size
}

try {
  const input = parseOptions()
  await withInstallation(async ({ config, url, pool, hasNewKeys }) => {
    if (hasNewKeys) console.log(`已生成密钥文件，请单独备份 / key file created; back it up separately: ${config.keyFile}`)
    const app = await openYigongli(config, url)
    try {
      const administrators = await transact(pool, (ctx) => createSecurityAdmin(ctx, app.services, input))
      console.log(
        `${input.name}是${input.short}的安全管理员，登录后可授予其他岗位 / ${input.name} is now a security administrator and can sign in to grant other posts`,
      )
      if (config.zone === 'intranet') console.log(await issuePassword(app, input.phone))
      else if (config.smsUrl === undefined)
        console.log(`未配置短信的，请生成登录密码 / SMS is not configured, so create a password: npm run password -- ${input.phone}`)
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
  console.error((error as Error).message)
  process.exitCode = 1
}
