/** Turns pending review steps into tasks for the Today page (今天). */
import { formatNameList, type Context, type LocalizedText, type Task } from '#platform'
import { listPendingReviewSteps, type PendingReviewStep } from './pendingSteps.ts'

type TaskText = Pick<Task, 'title' | 'note' | 'act' | 'href'>

const taskTexts: Record<PendingReviewStep['turn'], (turn: { year: string; names: LocalizedText; organisationId: string }) => TaskText> = {
  ASSESS: ({ year }) => ({
    title: { zh: `填写${year}年度个人自评`, en: `${year} self-assessment` },
    note: {
      zh: '请总结本年度表现及不足。',
      en: 'Summarise your achievements and shortcomings this year.',
    },
    act: { zh: '填写自评', en: 'Start' },
    href: '/reviews/assessment',
  }),
  VOTE: ({ year }) => ({
    title: { zh: `参加${year}年度党员互评`, en: `${year} peer review` },
    note: { zh: '请对其他党员进行无记名评议。', en: 'Rate the other members anonymously.' },
    act: { zh: '去投票', en: 'Vote' },
    href: '/reviews/ballot',
  }),
  ON_PAPER: () => ({
    title: { zh: '线上选票已作废，请改投纸质票', en: 'Online ballots voided: vote on paper' },
    note: {
      zh: '线上选票过少，为确保匿名已全部作废。请向支部领取纸质票。',
      en: 'Online ballots were too few to stay anonymous. Get a paper ballot from your branch.',
    },
    act: { zh: '确认已投纸质票', en: 'Confirm paper vote' },
    href: null,
  }),
  TALLY: ({ year, names, organisationId }) => ({
    title: { zh: `录入票数：${names.zh}`, en: `Enter votes: ${names.en}` },
    note: {
      zh: '请在办公端录入，本人票数须由他人录入。',
      en: 'Use the console. Members cannot enter their own votes.',
    },
    act: { zh: '录入票数', en: 'Enter votes' },
    href: `/console/o/${organisationId}/reviews?year=${year}`,
  }),
  OPINE: ({ year, names }) => ({
    title: { zh: `填写评定意见：${names.zh}`, en: `Enter assessment: ${names.en}` },
    note: { zh: `${year}年度民主评议已计票，待支部评定。`, en: `The ${year} votes are counted and await branch assessment.` },
    act: { zh: '填写意见', en: 'Assess' },
    href: '/reviews/branch/people',
  }),
  CLOSE: ({ year }) => ({
    title: { zh: `${year}年度评定意见已填写完毕`, en: `${year} assessments complete` },
    note: { zh: '结束后，党员可查看本人反馈意见书。', en: 'Close the review to release feedback letters.' },
    act: { zh: '结束评议', en: 'Close the review' },
    href: '/reviews/branch',
  }),
}

export const listReviewTasks = async (ctx: Context): Promise<Task[]> =>
  (await listPendingReviewSteps(ctx)).map(({ turn, organisationId, year, names }) => ({
    key: `${turn} ${organisationId} ${year}`,
    kind: `reviews.${turn}`,
    ...taskTexts[turn]({ year, organisationId, names: formatNameList(names) }),
    postId: ctx.caller.post?.id ?? null,
    since: null,
    due: null,
  }))
