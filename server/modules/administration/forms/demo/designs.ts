/** The demo's forms other than the templates. */
import type { DesignField, FormDesign } from '#procedures'

const optionsOf = (labels: string): DesignField['options'] => labels.split(' ').map((label, n) => ({ key: `o${n}`, label }))

export const premises: FormDesign = {
  title: '党群服务阵地修缮需求摸底',
  description: '用于安排下一批修缮补助。无需求的也请提交，不另报纸质材料。',
  audience: 'COLLECTION',
  repeatable: false,
  anonymous: false,
  sensitive: false,
  approvals: [],
  fields: [
    { key: 'contact', type: 'TEXT', label: '联系人', required: true, prefill: 'NAME' },
    { key: 'condition', type: 'SINGLE', label: '房屋状况', required: true, options: optionsOf('完好 需小修 需大修') },
    {
      key: 'repairs',
      type: 'TABLE',
      label: '修缮项目',
      required: true,
      showIf: { field: 'condition', test: 'IS_NOT', value: 'o0' },
      columns: [
        { key: 'part', type: 'SINGLE', label: '部位', required: true, options: optionsOf('屋面 门窗 水电 厕所') },
        { key: 'cost', type: 'NUMBER', label: '预算（元）', required: true },
      ],
    },
    { key: 'photos', type: 'PHOTO', label: '现场照片', required: false },
  ],
}

/** @param subject what is rated, such as 党课 */
export const survey = (subject: string, audience: FormDesign['audience'], wishes: string): FormDesign => ({
  title: `${subject}意见征集`,
  description: '匿名填写，用于改进工作。',
  audience,
  repeatable: false,
  anonymous: true,
  sensitive: false,
  approvals: [],
  fields: [
    { key: 'rating', type: 'SINGLE', label: '总体评价', required: true, options: optionsOf('满意 基本满意 不满意') },
    { key: 'wishes', type: 'MULTIPLE', label: '希望增加', required: false, options: optionsOf(wishes) },
    { key: 'advice', type: 'LONG_TEXT', label: '其他建议', required: false },
  ],
})
