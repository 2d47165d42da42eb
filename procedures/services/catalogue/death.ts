/** Service items needed after a death. The applicant is a relative. */
import { type ItemDraft, defaultLimit, workingDays } from './draft.ts'

export const death: readonly ItemDraft[] = [
  {
    code: 'death-certificate',
    name: ['居民死亡医学证明（推断）书', 'Medical certificate of death'],
    about: [
      '亲人在家中正常去世的，由乡镇卫生院调查后出具。在医院去世的找医院，非正常死亡先报警。',
      'The township clinic issues it after a natural death at home. A hospital issues its own; any other death goes to the police first.',
    ],
    is: ['PUBLIC_SERVICE', 'DEATH', 'HEALTH', 'TOWNSHIP'],
    basis: ['关于进一步规范人口死亡医学证明和信息登记管理工作的通知'],
    conditions: [['属于正常死亡，申请人是逝者的家属', 'The death was natural, and the applicant is of the family']],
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
      '亲人去世后注销户口，农村请在一个月内申报。',
      'Takes somebody who has died off the register. In the countryside, apply within a month.',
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
      '参加养老保险的亲人去世后，遗属可以领丧葬补助金；参加职工养老保险的还有抚恤金。',
      'The family of somebody with pension insurance gets a funeral grant, and under the employees’ scheme a survivors’ payment too.',
    ],
    is: ['BENEFIT', 'DEATH', 'LABOUR', 'COUNTY'],
    basis: ['中华人民共和国社会保险法 第十七条', '国务院关于建立统一的城乡居民基本养老保险制度的意见', '社会保险经办条例'],
    conditions: [['逝者参加了基本养老保险，因病或非因工死亡', 'The deceased had basic pension insurance and did not die of work']],
    papers: ['death-certificate', 'contribution-record', { key: 'kinship-paper', when: 'otherHousehold' }],
    questions: ['deceased', 'diedOn', 'account'],
    times: [defaultLimit, workingDays(10)],
    pays: true,
    trips: [2, 0],
  },
  {
    code: 'insurance-account-closure',
    name: ['医保停保和个人账户余额支取', 'Closing the health insurance of somebody who has died'],
    about: [
      '给去世的亲人停掉医保；职工医保个人账户里还有钱的，一次付给继承人。',
      'Ends the insurance. What is left in an employee’s personal account is paid to the heir.',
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
