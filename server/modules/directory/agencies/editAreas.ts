/** Townships and villages that were founded or renamed after the shipped division (2023) was published. */
import { saveArea } from '#modules/directory/areas'
import { type Context, type Node, type Services, sql, validationError } from '#platform'
import { lockAgencies } from './save.ts'
import { agencyId, createAgencies } from './seed.ts'
import { assertServed, getServedArea } from './servedArea.ts'
import { syncRegister } from './syncRegister.ts'

/**
 * Adds a township or village with its service centre or station, or renames one. An office named after the area is renamed too. Idempotent.
 * @throws DomainError INVALID
 */
export async function putArea(ctx: Context, services: Services, top: Node, input: Parameters<typeof saveArea>[1]): Promise<void> {
  if (input.areaCode.endsWith('000000'))
    throw validationError(
      'INVALID',
      'body.areaCode',
      '请填写乡镇（街道）或村（社区）的12位区划代码。',
      'Enter the 12-digit code of a township or village.',
    )
  assertServed(await getServedArea(ctx), input.areaCode, 'INVALID')
  await lockAgencies(ctx)
  const { before, after } = await saveArea(ctx, input)
  const id = agencyId(input.areaCode)
  if (before === undefined) await createAgencies(ctx, input.areaCode)
  else if (before !== after) {
    await ctx.query(sql`
      update agencies.agency set name = left(${after} || substr(name, length(${before}) + 1), 60), version = version + 1
      where id = ${id} and starts_with(name, ${before})`)
    await syncRegister(ctx, [id])
  }
  const office = await services.hierarchy.find(ctx, id)
  ctx.happened('agencies.agency.saved', office ?? top, id, { person: null })
  ctx.after(() => services.forget())
}
