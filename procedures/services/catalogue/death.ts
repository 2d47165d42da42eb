/** Service items needed after a death. The applicant is a relative. */
import { type ItemDraft, defaultLimit, workingDays } from './draft.ts'

export const death: readonly ItemDraft[] = [
  {
    code: 'death-certificate',
    name: ['居民死亡医学证明（推断）书', 'Medical death certificate'],
    about: [
      '在家中正常去世的，由乡镇卫生院调查后出具；在医院去世的，由医院出具；非正常死亡的，请先报警。',
      'The township clinic issues it after a natural death at home. A hospital issues its own; any other death goes to the police first.',
    ],
    is: ['PUBLIC_SERVICE', 'DEATH', 'HEALTH', 'TOWNSHIP'],
    basis: ['关于进一步规范人口死亡医学证明和信息登记管理工作的通知'],
    conditions: [['属于正常死亡，申请人为逝者家属', 'The death was natural and the applicant is a family member']],
    papers: ['identity-card', { key: 'medical-history', when: 'wasTreated', later: true }],
    questions: ['deceased', 'diedOn'],
    times: [defaultLimit, workingDays(1)],
    result: 'death-certificate',
    trips: [1, 0],
  },
  {
    code: 'household-cancellation',
    name: ['死亡注销户口', 'Removal from the household register after a death'],
    about: [
      '亲人去世后应注销户口，农村地区请在一个月内申报。',
      'Cancels a deceased person’s household registration. In rural areas, apply within one month.',
    ],
    is: ['CONFIRMATION', 'DEATH', 'POLICE', 'TOWNSHIP'],
    basis: ['中华人民共和国户口登记条例 第八条'],
    conditions: [['由户主、亲属、抚养人或者邻居申报', 'The head of the household, a relative, a carer or a neighbour applies']],
    papers: ['death-certificate', 'household-book'],
    questions: ['deceased', 'diedOn'],
    times: [defaultLimit, workingDays(2)],
    result: 'cancellation-proof',
    trips: [1, 0],
  },
  {
    code: 'funeral-grant',
    name: ['丧葬补助金和抚恤金申领', 'Funeral grant and survivors’ payment'],
    about: [
      '养老保险参保人去世后，遗属可申领丧葬补助金；参加职工养老保险的，还可申领抚恤金。',
      'Survivors of a pension scheme member can claim a funeral grant, plus a survivors’ payment under the employees’ scheme.',
    ],
    is: ['BENEFIT', 'DEATH', 'LABOUR', 'COUNTY'],
    basis: ['中华人民共和国社会保险法 第十七条', '国务院关于建立统一的城乡居民基本养老保险制度的意见', '社会保险经办条例'],
    conditions: [
      ['逝者参加了基本养老保险，因病或非因工死亡', 'The deceased had basic pension insurance and the death was not work-related'],
    ],
    papers: ['death-certificate', 'contribution-record', { key: 'kinship-paper', when: 'otherHousehold' }],
    questions: ['deceased', 'diedOn', 'account'],
    times: [defaultLimit, workingDays(10)],
    pays: true,
    trips: [2, 0],
  },
  {
    code: 'insurance-account-closure',
    name: ['医保停保和个人账户余额支取', 'Health insurance closure and balance withdrawal'],
    about: [
      '为去世的参保人办理医保停保；职工医保个人账户余额一次性支付给继承人。',
      'Closes a deceased person’s health insurance. Any employee account balance is paid to the heir.',
    ],
    is: ['PUBLIC_SERVICE', 'DEATH', 'HEALTH_INSURANCE', 'COUNTY'],
    basis: ['社会保险经办条例', '全国医疗保障经办政务服务事项清单'],
    conditions: [['参保人已去世，申请人是继承人', 'The insured has died, and the applicant is an heir']],
    papers: ['death-certificate', 'health-insurance-record', { key: 'kinship-paper', when: 'otherHousehold' }],
    questions: ['deceased', 'diedOn', 'account'],
    times: [workingDays(15), workingDays(10)],
    pays: true,
    trips: [2, 0],
  },
]
