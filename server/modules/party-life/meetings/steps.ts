/** Errors and the update function shared by the steps of a gathering. */
import { domainError, type Context, DomainError, update } from '#platform'
import type { StoredGathering } from './read.ts'

export const notYoursError = () =>
  new DomainError('NOT_YOURS', {
    status: 403,
    sentence: { zh: '只能为自己签到和请假。', en: 'You can only sign in and ask for leave for yourself.' },
  })
export const notOnRosterError = () =>
  domainError(
    'NOT_ON_ROSTER',
    '您不在这次活动的应到名单上，请联系记录人。',
    'You are not on the roster of this gathering; ask the recorder.',
  )

/** Updates columns of a gathering. */
export const updateGathering = (
  ctx: Context,
  { county, id }: Pick<StoredGathering, 'county' | 'id'>,
  row: Parameters<typeof update>[2],
): Promise<unknown> => ctx.query(update('meetings.gathering', { county, id }, row))
