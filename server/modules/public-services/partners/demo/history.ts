/** Partner systems of the demo users' agencies. They have no webhook address, and their keys are discarded. */
import { demoId } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import { isCentre } from '#modules/public-services/reports'
import { randomBytes } from 'node:crypto'
import { type Context, type Services, sql } from '#platform'

export async function seedHistory(ctx: Context, { secrets }: Services): Promise<void> {
  for (const agency of (await listDemoWorkplaces(ctx)).agencies) {
    const [kind, name] = (await isCentre(ctx, agency)) ? ['HOTLINE', '12345政务服务便民热线'] : ['DEPARTMENT', `${agency.name}业务系统`]
    await ctx.query(sql`
      insert into partners.partner (id, agency_id, county, name, kind, key_hash, webhook, signing_sealed)
      values (${demoId('partner', agency.id)}, ${agency.id}, ${agency.county}, ${name}, ${kind}, ${randomBytes(32)}, '',
        ${secrets.seal(randomBytes(32).toString('base64'))})`)
  }
}
