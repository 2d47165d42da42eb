/** An application to a region's own talent programme (人才项目申报). The committee that defined the programme decides. */
import { educationLevels } from '#contract/codes'
import { talentFields } from '#contract/public-services/talents'
import { procedure, say } from '../engine/procedure.ts'

const forPool = say('入选后记入人才库。', 'Recorded in the talent pool if you are selected.')

export const talentProgramme = procedure({
  code: 'talent-programme',
  version: 1,
  area: 'talent',
  words: say('申报本地人才项目', 'Local talent programmes'),
  about: say(
    '申报期内可申报各地自设的人才项目。由组织部门审核、审定，入选后纳入人才库。',
    'Apply to a local talent programme while it is open. The organisation department decides, and awardees join the talent pool.',
  ),
  basis: 'LOCAL-TALENT',
  sides: { office: { may: 'take:case', whose: 'programme' }, applicant: 'applicant', machine: 'machine' },
  forms: {
    apply: {
      programme: {
        words: say('申报项目', 'Programme'),
        type: 'entry',
        among: { found: 'talents.programmes' },
        listed: true,
        why: say('仅列出申报期内的项目，可输入县名查找。', 'Only open programmes are listed. Search by the name of your county.'),
      },
      person: {
        words: say('申报人', 'Applicant'),
        type: 'person',
        why: say('同一项目每人限申报一次。', 'One application per person per programme.'),
      },
      unit: { words: say('单位及职务', 'Employer and position'), type: 'text', listed: true, why: forPool },
      field: { words: say('专业领域', 'Field'), type: 'one of', options: talentFields.words, why: forPool },
      education: { words: say('学历', 'Education'), type: 'one of', options: educationLevels.words, why: forPool },
      work: {
        words: say('主要业绩', 'Achievements'),
        type: 'text',
        why: say('请对照申报条件填写，勿填涉密内容。', 'Address the conditions of the programme. Omit classified information.'),
      },
      files: {
        words: say('证明材料', 'Supporting documents'),
        type: 'files',
        optional: true,
        why: say('可拍照上传，仅供审核使用。', 'Photos are accepted. Used for the review only.'),
      },
      conditions: { words: say('申报条件', 'Conditions'), type: 'text', brought: true },
    },
    fault: { fault: { words: say('补正要求', 'Corrections required'), type: 'text' } },
    correction: {
      correction: {
        words: say('补正说明', 'Corrections'),
        type: 'text',
        why: say('请按补正要求逐项说明。', 'Answer each item of the request.'),
      },
      moreFiles: {
        words: say('补充材料', 'Further documents'),
        type: 'files',
        optional: true,
        why: say('可拍照上传，仅供审核使用。', 'Photos are accepted. Used for the review only.'),
      },
    },
    decision: {
      decision: { words: say('审定日期及文号', 'Decision date and reference'), type: 'text' },
      support: { words: say('支持措施', 'Support'), type: 'text', brought: true },
    },
    reason: { reason: { words: say('原因', 'Reason'), type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'applicant', form: 'apply', state: 'APPLIED' },
  states: {
    APPLIED: { words: say('待资格审核', 'Awaiting eligibility check'), within: 'LOCAL-TALENT.check' },
    CORRECT: { words: say('待补正', 'Awaiting correction'), within: 'LOCAL-TALENT.correct', otherwise: 'lapse' },
    ELIGIBLE: { words: say('待审定', 'Awaiting decision'), within: 'LOCAL-TALENT.decide' },
    AWARDED: {
      words: say('已入选', 'Selected'),
      end: 'done',
      paper: say('入选通知书', 'Letter of award'),
      reads: ['{person}同志：', '经审定，您入选“{programme}”。', '审定依据：{decision}。', '支持措施：{support}'],
    },
    NOT_CHOSEN: { words: say('未入选', 'Not selected'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    accept: { words: say('审核通过', 'Accept'), from: 'APPLIED', by: 'office', to: 'ELIGIBLE', bulk: true },
    sendBack: { words: say('退回补正', 'Return for correction'), from: 'APPLIED', by: 'office', to: 'CORRECT', form: 'fault', most: 1 },
    correct: { words: say('提交补正', 'Submit corrections'), from: 'CORRECT', by: 'applicant', to: 'APPLIED', form: 'correction' },
    lapse: { words: say('逾期未补正', 'Not corrected in time'), from: 'CORRECT', by: 'machine', to: 'WITHDRAWN' },
    award: { words: say('审定入选', 'Award'), from: 'ELIGIBLE', by: 'office', to: 'AWARDED', form: 'decision' },
    reject: { words: say('不予入选', 'Reject'), from: ['APPLIED', 'ELIGIBLE'], by: 'office', to: 'NOT_CHOSEN', form: 'reason' },
    withdraw: {
      words: say('撤回申报', 'Withdraw'),
      from: ['APPLIED', 'CORRECT', 'ELIGIBLE'],
      by: 'applicant',
      to: 'WITHDRAWN',
      anytime: true,
    },
  },
  whole: [],
})
