/**
 * The approvals of a reply to an office's own form. The case belongs to the first approver and holds only the opinions. The forms module
 * opens it, keeps the answers, and acts for the sender, whose colleagues therefore cannot read the case.
 */
import { type Procedure, procedure, say, type Step } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const stages = ['FIRST', 'SECOND', 'THIRD']

function stepsOf(from: string, index: number): [string, Step][] {
  const [stage, next] = [index + 1, stages[index + 1]]
  const decision = { from, by: from.toLowerCase(), judges: true } as const
  const to = next === undefined ? 'APPROVED' : [{ when: `answers.stages > ${stage}.0`, to: next }, { to: 'APPROVED' }]
  return [
    [`approve${stage}`, { ...decision, words: say('同意', 'Approve'), to, form: 'opinion' }],
    [`return${stage}`, { ...decision, words: say('退回修改', 'Return for correction'), to: 'RETURNED', form: 'reason', most: 10 }],
    [`refuse${stage}`, { ...decision, words: say('驳回', 'Reject'), to: 'REFUSED', form: 'reason' }],
  ]
}

const route = {
  stages: { words: say('审批级数', 'Approval levels'), type: 'number', between: [1, 3], brought: true },
  second: { words: say('二级审批单位', 'Second approver'), type: 'entry', brought: true },
  third: { words: say('三级审批单位', 'Third approver'), type: 'entry', brought: true },
} as const

const within = 'FORM-APPROVAL.decide'

export const formApproval = procedure<Procedure>({
  code: 'form-approval',
  version: 1,
  area: 'data',
  words: say('表单审批', 'Form approval'),
  about: say(
    '请示、申请等表单提交后逐级审批。审批结果和意见将告知填写人。',
    'Requests and applications are approved level by level. The sender sees the result and the opinions.',
  ),
  basis: 'FORM-APPROVAL',
  agencies: true,
  apart: 'senderIds',
  sides: {
    first: { may: 'decide:case' },
    second: { may: 'decide:case', whose: 'second' },
    third: { may: 'decide:case', whose: 'third' },
    machine: 'machine',
  },
  forms: {
    reply: {
      title: { words: say('表单名称', 'Form'), type: 'text', brought: true, listed: true },
      sender: { words: say('提交方', 'Sender'), type: 'text', brought: true, listed: true },
      ...route,
    },
    route,
    opinion: { opinion: { words: say('审批意见', 'Opinion'), type: 'text', optional: true } },
    reason: { reason: { words: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'first', form: 'reply', state: 'FIRST', words: say('提交', 'Submitted') },
  states: {
    FIRST: { words: say('待审批', 'Awaiting approval'), within },
    SECOND: { words: say('待二级审批', 'Awaiting second approval'), within },
    THIRD: { words: say('待三级审批', 'Awaiting third approval'), within },
    RETURNED: { words: say('已退回', 'Returned'), untimed: true },
    APPROVED: { words: say('已同意', 'Approved'), end: 'done' },
    REFUSED: { words: say('已驳回', 'Rejected'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    ...Object.fromEntries(stages.flatMap(stepsOf)),
    resubmit: { words: say('修改后重新提交', 'Resubmitted'), from: 'RETURNED', by: 'machine', to: 'FIRST', anytime: true },
    reroute: {
      words: say('上级变更，重新审批', 'Restarted under a new superior'),
      from: stages,
      by: 'machine',
      to: 'FIRST',
      form: 'route',
      most: 10,
      anytime: true,
    },
    withdraw: {
      words: say('填写人撤回', 'Withdrawn by the sender'),
      from: [...stages, 'RETURNED'],
      by: 'machine',
      to: 'WITHDRAWN',
      anytime: true,
    },
  },
  whole: [],
})
