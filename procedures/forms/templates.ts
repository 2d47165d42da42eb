/** Designs that an office can publish as they are, or change first. */
import type { DesignField, FormDesign } from './design.ts'

type Translate = (zh: string, en: string) => string

const field = (key: string, type: DesignField['type'], label: string, more: Partial<DesignField> = {}): DesignField => ({
  key,
  type,
  label,
  required: true,
  ...more,
})
const choices = (labels: Record<string, string>): Partial<DesignField> => ({
  options: Object.entries(labels).map(([key, label]) => ({ key, label })),
})

const request = (t: Translate): FormDesign => ({
  title: t('请示批复', 'Request for approval'),
  description: t('一事一请示。批复意见可在填写记录中查看。', 'Submit one matter at a time. The decision appears with your reply.'),
  audience: 'ORGANISATIONS',
  repeatable: true,
  anonymous: false,
  sensitive: false,
  approvals: ['SUPERIOR', 'OWNER'],
  fields: [
    field('subject', 'TEXT', t('请示标题', 'Subject')),
    field(
      'category',
      'SINGLE',
      t('请示类别', 'Category'),
      choices({
        activity: t('开展活动', 'Activity'),
        funds: t('经费使用', 'Funds'),
        premises: t('阵地建设', 'Premises'),
        other: t('其他', 'Other'),
      }),
    ),
    field('amount', 'NUMBER', t('申请金额（元）', 'Amount (yuan)'), {
      decimals: true,
      showIf: { field: 'category', test: 'IS', value: 'funds' },
    }),
    field('content', 'LONG_TEXT', t('请示内容', 'Details')),
    field('files', 'FILE', t('附件', 'Attachments'), { required: false }),
    field('name', 'TEXT', t('联系人', 'Contact'), { prefill: 'NAME' }),
    field('phone', 'PHONE', t('联系电话', 'Phone'), { prefill: 'PHONE' }),
  ],
})

const signUp = (t: Translate): FormDesign => ({
  title: t('活动报名', 'Event sign-up'),
  description: t('自愿报名，截止前可修改或撤回。', 'Signing up is voluntary. You can change or withdraw until the closing date.'),
  audience: 'MEMBERS',
  repeatable: false,
  anonymous: false,
  sensitive: false,
  approvals: [],
  fields: [
    field('name', 'TEXT', t('姓名', 'Name'), { prefill: 'NAME' }),
    field('phone', 'PHONE', t('联系电话', 'Phone'), { prefill: 'PHONE' }),
    field('sessions', 'MULTIPLE', t('参加时段', 'Sessions'), choices({ morning: t('上午', 'Morning'), afternoon: t('下午', 'Afternoon') })),
    field(
      'transport',
      'SINGLE',
      t('出行方式', 'Transport'),
      choices({ own: t('自行前往', 'Own transport'), bus: t('统一乘车', 'Group bus') }),
    ),
    field('stop', 'TEXT', t('上车地点', 'Pick-up point'), { showIf: { field: 'transport', test: 'IS', value: 'bus' } }),
    field('companions', 'NUMBER', t('同行人数', 'Companions'), { required: false, max: 10 }),
  ],
})

const hardship = (t: Translate): FormDesign => ({
  title: t('困难帮扶', 'Hardship support'),
  description: t(
    '生活困难的党员可申请帮扶。申请内容仅本人、审批人和发布单位负责人可见。',
    'Members in hardship can apply. Only you, the approvers and the heads of the publishing office see the application.',
  ),
  audience: 'MEMBERS',
  repeatable: true,
  anonymous: false,
  sensitive: true,
  approvals: ['OWN', 'SUPERIOR', 'OWNER'],
  fields: [
    field('name', 'TEXT', t('姓名', 'Name'), { prefill: 'NAME' }),
    field('phone', 'PHONE', t('联系电话', 'Phone'), { prefill: 'PHONE' }),
    field(
      'cause',
      'SINGLE',
      t('困难类型', 'Cause'),
      choices({
        illness: t('因病', 'Illness'),
        disability: t('因残', 'Disability'),
        disaster: t('因灾', 'Disaster'),
        age: t('年老体弱', 'Old age'),
        other: t('其他', 'Other'),
      }),
    ),
    field('details', 'LONG_TEXT', t('困难情况', 'Circumstances')),
    field('household', 'TABLE', t('家庭成员', 'Household'), {
      required: false,
      columns: [
        field('relation', 'TEXT', t('与本人关系', 'Relationship')),
        field('income', 'NUMBER', t('年收入（元）', 'Annual income (yuan)')),
      ],
    }),
    field(
      'needs',
      'MULTIPLE',
      t('帮扶需求', 'Support needed'),
      choices({ money: t('资金帮扶', 'Money'), care: t('生活照料', 'Care'), work: t('就业帮扶', 'Employment') }),
    ),
    field('amount', 'NUMBER', t('申请金额（元）', 'Amount (yuan)'), {
      min: 1,
      max: 100_000,
      showIf: { field: 'needs', test: 'IS', value: 'money' },
    }),
    field('evidence', 'PHOTO', t('证明材料', 'Evidence'), { required: false }),
  ],
})

/** Returns new copies of 请示批复, 活动报名 and 困难帮扶. */
export function listFormTemplates(language: 'zh' | 'en' = 'zh'): Record<'request' | 'signUp' | 'hardship', FormDesign> {
  const t: Translate = (zh, en) => ({ zh, en })[language]
  return { request: request(t), signUp: signUp(t), hardship: hardship(t) }
}
