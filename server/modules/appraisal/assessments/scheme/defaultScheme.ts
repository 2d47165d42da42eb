/** The default scheme, which each office adapts: 60 points from existing records and 40 from the panel. */
import type { z } from 'zod'
import type { Indicator, Scheme } from '#contract/appraisal/assessments'

type IndicatorDefinition = z.output<typeof Indicator>

const indicator = (
  code: string,
  name: string,
  kind: IndicatorDefinition['kind'],
  weight = 0,
  more: Partial<IndicatorDefinition> = {},
): IndicatorDefinition => ({
  code,
  parent: code.includes('.') ? code.slice(0, code.indexOf('.')) : null,
  name,
  kind,
  weight: weight * 100,
  ...more,
})

const rubricLevels = (...descriptions: [string, string, string, string]) =>
  descriptions.map((words, n) => ({ from: [9000, 8000, 6000, 0][n] ?? 0, words }))

export const standardScheme: z.output<typeof Scheme> = {
  indicators: [
    indicator('1', '组织生活', 'GROUP'),
    indicator('1.1', '支部党员大会', 'RECORDS', 14, { formula: 'generalMet / generalOwed', about: '按期召开的比例，未到期的不计入。' }),
    indicator('1.2', '支部委员会会议', 'RECORDS', 10, { formula: 'committeeMet / committeeOwed', about: '未设支委会的支部不作要求。' }),
    indicator('1.3', '主题党日', 'RECORDS', 14, { formula: 'themeMet / themeOwed', about: '与其他会议合并开展的予以计入。' }),
    indicator('1.4', '组织生活会和民主评议', 'RECORDS', 8, { formula: '(lifeMet + reviewMet) / (lifeOwed + reviewOwed)' }),
    indicator('2', '组织建设', 'GROUP'),
    indicator('2.1', '按期换届', 'RECORDS', 6, { formula: 'termsInTime / terms', about: '经批准延期的不视为超期。' }),
    indicator('2.2', '党费按月收缴', 'RECORDS', 4, { formula: 'duesCollected / duesMonths', about: '使用纸质党费账册的，本项不适用。' }),
    indicator('2.3', '查摆问题整改', 'RECORDS', 4, { formula: 'rectificationsDone / rectificationsDue' }),
    indicator('3', '作用发挥', 'GROUP'),
    indicator('3.1', '政治建设', 'RUBRIC', 14, {
      about: '听取汇报，抽查会议记录，与党员谈话。',
      rubric: rubricLevels(
        '学习联系实际，上级部署全面落实',
        '学习经常，部署基本落实',
        '学习照本宣科，落实有缺项',
        '学习流于形式，部署未落实',
      ),
    }),
    indicator('3.2', '服务中心工作和群众', 'RUBRIC', 14, {
      about: '了解全年办实事情况及党员在急难任务中的表现。',
      rubric: rubricLevels(
        '党员带头承担急难任务，群众困难有效解决',
        '党建与业务结合，取得实际成效',
        '已开展活动，成效不明显',
        '党建和业务两张皮',
      ),
    }),
    indicator('3.3', '书记履责', 'RUBRIC', 12, {
      about: '听取书记述职，了解工作情况、存在问题和下一步计划。',
      rubric: rubricLevels(
        '情况清楚，问题查摆准确，上年问题已整改',
        '情况清楚，问题有措施',
        '问题查摆不准，措施笼统',
        '情况不清，上年问题未整改',
      ),
    }),
    indicator('4', '加减分和否决', 'GROUP'),
    indicator('4.1', '会议逾期补录', 'DEDUCTION', 2, { formula: 'gatheringsLate * 0.2', about: '每次扣0.2分，补录的会议仍计为已召开。' }),
    indicator('4.2', '党课开展', 'BONUS', 2, {
      formula: 'max(0, lectures / branches - 2)',
      about: '平均每个支部两次以上的，每多一次加1分。',
    }),
    indicator('4.3', '班子成员严重违纪违法', 'VETO', 0, { atMost: 'AVERAGE', about: '以纪检监察机关的处分决定为准。' }),
  ],
  bands: { GOOD: 9000, FAIRLY_GOOD: 8000, AVERAGE: 6000 },
  caps: { deductions: 1000, bonus: 500 },
}
