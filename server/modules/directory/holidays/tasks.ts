/** Reminds the top administrators of years that have no holiday schedule. */
import { isTopAdministrator } from '#modules/directory/organisations'
import type { Context, TaskSource } from '#platform'
import { dayOf, isPublished } from '#rules'

/** Years that need a schedule today and have none, entered or built in: this year, and from 1 November the next. */
export function missingHolidayYears(ctx: Pick<Context, 'now'>): number[] {
  const today = dayOf(ctx.now)
  const year = Number(today.slice(0, 4))
  return (today >= `${year}-11-01` ? [year, year + 1] : [year]).filter((each) => !isPublished(`${each}-01-01`))
}

export const holidayTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !isTopAdministrator(post)) return []
  return missingHolidayYears(ctx).map((year) => ({
    key: `holidays ${year}`,
    kind: 'holidays.enter',
    title: { zh: `录入${year}年节假日安排`, en: `Enter the holidays of ${year}` },
    note: {
      zh: '请按国务院办公厅通知录入。录入前，办理时限只扣除周末和法定假日，不含调休。',
      en: 'Copy them from the State Council notice. Until then deadlines skip only weekends and statutory holidays.',
    },
    act: { zh: '录入', en: 'Enter' },
    href: `/console/holidays?year=${year}`,
    postId: post.id,
    since: `${year - 1}-11-01`,
    due: `${year - 1}-12-31`,
  }))
}
