/** Errors and the update function shared by the steps of a gathering. */
import { domainError, type Context, DomainError, type TableInput, update } from '#platform'
import type { StoredGathering } from './read.ts'

export const notYoursError = () =>
  new DomainError('NOT_YOURS', {
    status: 403,
    sentence: { zh: '签到和请假仅限本人办理。', en: 'You can check in or request leave only for yourself.' },
  })
export const notOnRosterError = () =>
  domainError('NOT_ON_ROSTER', '您不在本次应到名单中，请联系记录人。', 'You are not on the attendee list. Contact the recorder.')

/** Updates columns of a gathering. */
export const updateGathering = (
  ctx: Context,
  { county, id }: Pick<StoredGathering, 'county' | 'id'>,
  row: TableInput<'meetings.gathering'>,
): Promise<unknown> => ctx.query(update('meetings.gathering', { county, id }, row))
