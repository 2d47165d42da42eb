/**
 * `npm run password -- 13…` (with `ZONE=intranet` on the intranet): the operator gives a person a first password, or a new one. It is the way back
 * without SMS when no two administrators can sign in to reset the account. It is audited, and the person, security administrators and auditors
 * are notified.
 */
import { randomInt, randomUUID } from 'node:crypto'
import { hashPassword, type App, readConfig, sql, notifyAll, transact } from '#platform'
import { openYigongli } from '../open.ts'
import { useDatabase } from '../postgres.ts'

/** Leaves out characters that look alike on paper. */
const passwordAlphabet = 'abcdefghjkmnpqrstuvwxyz23456789'

const randomGroup = () => Array.from({ length: 4 }, () => passwordAlphabet[randomInt(passwordAlphabet.length)]).join('')

/**
 * Sets a random password for the account with this phone number and revokes its sessions.
 * @returns the message to print
 * @throws Error if the account does not exist
 */
export async function issuePassword({ jobsPool, services }: App, phone: string): Promise<string> {
  const password = [randomGroup(), randomGroup(), randomGroup()].join('-')
  const hashed = await hashPassword('operator', password)
  return transact(jobsPool, async (ctx) => {
    const { id } = (await services.identity.findAccount(ctx, phone)) ?? {}
    if (id === undefined)
      throw new Error(
        '这个号码还没有账号：请先由安全管理员授予岗位 / this number has no account: ask a security administrator to grant a post first',
      )
    const { name } = await ctx.get(
      sql<{
        name: string
      }>`update platform.account set password_hash = ${hashed}, must_change_password = true where id = ${id} returning name`,
    )
    await ctx.query(sql`update platform.session set revoked_at = platform.now() where account_id = ${id} and revoked_at is null`)
    ctx.after(() => services.forget(id))
    ctx.audit({ operation: 'identity.setPassword', county: '000000', subjectId: id, rows: 1 })
    const admins = await ctx.query(sql<{ accountId: string }>`
      select distinct account_id from platform.post
      where role in ('SECURITY_ADMIN', 'AUDITOR') and (until_day is null or until_day >= platform.today())`)
    await notifyAll(ctx, [...new Set([id, ...admins.map(({ accountId }) => accountId)])], {
      kind: 'identity.password',
      title: { zh: '运维人员发出了一个登录密码', en: 'Whoever runs the server has handed out a password' },
      body: {
        zh: `发给${name}，请本人登录后马上更换。如果本人不知情，请马上核实。`,
        en: `To ${name}, who replaces it on signing in. If they know nothing of it, find out now.`,
      },
      because: { zh: '这是您的账号，或您守护这个平台的岗位和审计。', en: 'It is your account, or you guard the posts and the audit.' },
      href: '/me/password',
      once: `identity.password:${randomUUID()}`,
    })
    return `${name}的登录密码，请当面交给本人，登录后更换 / give the user this password in person, and ask them to change it after signing in: ${password}`
  })
}

if (import.meta.main) {
  try {
    const config = readConfig(process.env)
    const database = await useDatabase(config)
    try {
      const app = await openYigongli(config, database.url)
      console.log(await issuePassword(app, process.argv[2] ?? '').finally(() => app.close()))
    } finally {
      await database.stop()
    }
  } catch (error) {
    console.error((error as Error).message)
    process.exitCode = 1
  }
}
