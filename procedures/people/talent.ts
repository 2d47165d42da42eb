/**
 * 兴滇英才支持计划: application, employer's recommendation, county and prefecture checks, expert review, public notice, award, and annual
 * follow-up until the support ends. The expert review and its opinions stay on the intranet.
 */
import { nationalDefault } from '#rules'
import { resolveTimeLimit } from '../engine/clock.ts'
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { trackOptions } from './tracks.ts'

export const talent = procedure({
  code: 'talent',
  version: 1,
  area: 'talent',
  province: '53',
  words: { zh: '申报兴滇英才支持计划', en: 'Xingdian talent programme' },
  about: {
    zh: '在云南全职工作的人才（公务员除外）均可申报。经单位推荐、县级和州市审查、省级评审公示后，按年度给予支持。',
    en: 'Open to full-time workers in Yunnan, except civil servants. Awards follow employer recommendation, screening, expert review and public notice.',
  },
  basis: 'TALENT-ONE',
  once: 'year',
  // The province publishes the notice and receives objections to it.
  sides: {
    province: { matter: 'LABOUR', level: 'PROVINCE' },
    head: { matter: 'LABOUR', level: 'PROVINCE', head: true },
    prefecture: { matter: 'LABOUR', level: 'PREFECTURE' },
    county: { matter: 'LABOUR', level: 'COUNTY' },
    employer: { may: 'take:case', whose: 'employer' },
    applicant: 'applicant',
    machine: 'machine',
  },
  forms: {
    apply: {
      person: {
        words: { zh: '您是谁？', en: 'Who is applying?' },
        short: { zh: '申报人', en: 'Applicant' },
        type: 'person',
        why: { zh: '每人每年限申报一次。', en: 'One application per person per year.' },
      },
      civil: {
        words: {
          zh: '您是公务员吗？含党校、工会、妇联等单位参照公务员管理的人员，如不确定请咨询所在单位',
          en: 'Are you a civil servant or equivalent, e.g. at a Party school, union or women’s federation? Ask your employer if unsure',
        },
        short: { zh: '公务员或参公人员', en: 'Civil servant or equivalent' },
        type: 'yes/no',
        must: {
          hold: 'answers.civil == false',
          says: { zh: '公务员和参照公务员管理的人员不能申报', en: 'Civil servants and equivalent staff are not eligible' },
        },
        why: { zh: '此两类人员不得申报，如不确定请咨询所在单位。', en: 'These staff are not eligible. Ask your employer if unsure.' },
      },
      programme: {
        words: {
          zh: '申报哪个专项？限报一项。产业创新人才、创业人才、外国专家分别由发改、工信、人社部门受理',
          en: 'Which programme? Industry innovators, entrepreneurs and foreign experts apply separately',
        },
        short: { zh: '申报专项', en: 'Programme' },
        type: 'one of',
        listed: true,
        options: trackOptions,
        why: {
          zh: '限报一项，多报取消当年资格。产业创新人才、创业人才、外国专家请分别向发改、工信、人社部门申报。',
          en: 'Multiple applications void all entries for the year. Industry innovators, entrepreneurs and foreign experts apply separately.',
        },
      },
      line: {
        words: { zh: '公示时怎么介绍您？请填写姓名、单位和职务', en: 'What name, employer and position should be published?' },
        short: { zh: '公示内容', en: 'Public notice details' },
        type: 'text',
        listed: true,
        why: {
          zh: '请填写姓名、单位和职务。仅公示此项及申报专项。',
          en: 'Enter name, employer and position. Only this and the programme are published.',
        },
      },
      employer: {
        words: {
          zh: '由哪个单位推荐？所在单位未列出的，请选择其主管部门',
          en: 'Who recommends you? If your unit is not listed, the department in charge of it',
        },
        short: { zh: '推荐单位', en: 'Recommending unit' },
        type: 'entry',
        among: { register: 'stations' },
        why: {
          zh: '由单位核实后上报。未列出的，请选择主管部门。',
          en: 'Verifies your application. If not listed, select its supervising department.',
        },
      },
      work: {
        words: { zh: '这几年做成了什么？请勿填写涉密内容', en: 'What are your main achievements? Omit classified information' },
        short: { zh: '主要业绩', en: 'Achievements' },
        type: 'text',
        why: {
          zh: '专家依据此项和送审附件匿名评审。请写明获奖情况，勿填涉密内容。',
          en: 'Experts review this section and your papers, anonymously. Include awards; omit classified information.',
        },
      },
      files: {
        words: { zh: '证书、获奖证明', en: 'Certificates and awards' },
        short: { zh: '证明材料', en: 'Supporting documents' },
        type: 'files',
        optional: true,
        why: {
          zh: '可拍照上传，仅供办理单位核实。',
          en: 'Photos are accepted. Used for verification only.',
        },
      },
      papers: {
        words: { zh: '有请专家看的论文、成果报告吗？', en: 'Any papers or reports for the experts?' },
        short: { zh: '送审附件', en: 'Papers for review' },
        type: 'files',
        optional: true,
        why: {
          zh: '限 PDF 或照片，每份最多送审前20页，遮盖姓名和单位后送专家。请勿上传身份证件和涉密材料。',
          en: 'PDFs or photos. Experts see up to 20 pages of each, with names covered. Do not upload identity documents or classified material.',
        },
      },
    },
    recommendation: {
      recommendation: {
        words: {
          zh: '为什么推荐？请写明情况是否属实及推荐理由',
          en: 'Why do you recommend them? State whether the application is accurate, and your reasons',
        },
        short: { zh: '推荐意见', en: 'Recommendation' },
        type: 'text',
      },
      three: {
        words: {
          zh: '有3名以上科技领军人才或云岭学者署名推荐吗？符合的免于形式审查',
          en: 'Have three leading talents or Yunling scholars endorsed it? If so, screening is waived',
        },
        short: { zh: '3名以上领军人才或云岭学者署名推荐', en: 'Endorsed by three leading talents or scholars' },
        type: 'yes/no',
      },
      signers: {
        words: { zh: '是哪几位？请填写姓名、入选的专项和年份', en: 'Who are they? Names, programmes and years' },
        short: { zh: '署名推荐人', en: 'Endorsed by' },
        type: 'text',
        when: 'answers.three',
      },
      letters: {
        words: { zh: '署名推荐信，拍照或扫描', en: 'Their signed letters, as photos or scans' },
        short: { zh: '推荐信', en: 'Recommendation letters' },
        type: 'files',
        when: 'answers.three',
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要补、要改？', en: 'What is missing or wrong?' },
        short: { zh: '补正要求', en: 'Corrections required' },
        type: 'text',
      },
    },
    reason: { reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
    charge: {
      charge: {
        words: { zh: '查实了什么？请勿填写异议人信息', en: 'What was found? Do not say who objected' },
        short: { zh: '查实情况', en: 'Findings' },
        type: 'text',
      },
    },
    hearing: {
      hearing: {
        words: { zh: '您怎么说明？', en: 'What is your response?' },
        short: { zh: '本人说明', en: 'Applicant’s statement' },
        type: 'text',
        why: { zh: '作出决定前将听取本人陈述。', en: 'Considered before a decision is made.' },
      },
    },
    decision: {
      decision: {
        words: {
          zh: '省委人才工作领导小组哪天审定的？请填写日期和文号',
          en: 'When did the leading group for talent decide? Date and document number',
        },
        short: { zh: '审定日期及文号', en: 'Decision date and reference' },
        type: 'text',
      },
    },
    tranche: {
      amount: {
        words: { zh: '这一笔拨了多少元？', en: 'How many yuan were paid?' },
        short: { zh: '拨付金额', en: 'Amount paid' },
        type: 'money',
      },
      voucher: { words: { zh: '拨款凭证号', en: 'Payment voucher number' }, short: { zh: '凭证号', en: 'Voucher' }, type: 'text' },
      paid: { words: { zh: '累计已拨', en: 'Total paid' }, type: 'money', brought: true },
    },
    year: {
      year: {
        words: {
          zh: '这一年做了什么？请注明是否仍在云南全职工作',
          en: 'What was done this year? State whether they still work full-time in Yunnan',
        },
        short: { zh: '年度情况', en: 'Annual report' },
        type: 'text',
      },
    },
  },
  tells: ['programme', 'line'],
  voiding: { except: ['publish', 'hold', 'callBack'], remedy: remedies.decided },
  opens: { by: 'applicant', form: 'apply', state: 'APPLIED' },
  states: {
    APPLIED: { words: { zh: '待单位推荐', en: 'Awaiting recommendation' }, within: 'TALENT-TIMES.recommend', otherwise: 'silence' },
    COUNTY: { words: { zh: '待县级形式审查', en: 'Awaiting county screening' }, within: 'TALENT-TIMES.check' },
    CORRECT: { words: { zh: '待补正', en: 'Awaiting correction' }, within: 'TALENT-TIMES.correct', otherwise: 'lapse' },
    UNANSWERED: {
      words: { zh: '单位未答复，待县级核实', en: 'No employer reply; awaiting county check' },
      within: 'TALENT-TIMES.check',
    },
    PREFECTURE: { words: { zh: '待州市审查', en: 'Awaiting prefecture review' }, within: 'TALENT-TIMES.check' },
    JUDGED: { words: { zh: '专家评审中', en: 'Under expert review' }, within: 'TALENT-TIMES.judge' },
    // Used when an intranet is paired. No extranet user has a task in this state.
    INSIDE: { words: { zh: '专家评审中', en: 'Under expert review' }, within: 'TALENT-TIMES.judge' },
    LISTED: { words: { zh: '评审通过，待审核', en: 'Shortlisted, awaiting approval' }, within: 'TALENT-TIMES.decide' },
    NOTICE: {
      words: { zh: '拟入选，公示中', en: 'On public notice' },
      shown: 'everybody',
      within: 'TALENT-TIMES.notice',
      otherwise: 'noticeEnds',
    },
    TO_AWARD: { words: { zh: '公示期满，待审定', en: 'Awaiting final approval' }, within: 'TALENT-TIMES.decide' },
    OBJECTED: { words: { zh: '异议查实，待告知本人', en: 'Objection upheld, notice pending' }, within: 'TALENT-TIMES.answer' },
    QUESTIONED: {
      words: { zh: '待本人说明', en: 'Awaiting applicant’s statement' },
      within: 'TALENT-TIMES.correct',
      otherwise: 'silent',
    },
    HEARD: { words: { zh: '待审定异议', en: 'Awaiting decision on objection' }, within: 'TALENT-TIMES.decide' },
    TO_SIGN: {
      words: { zh: '已入选，待签协议', en: 'Selected, awaiting agreement' },
      paper: { zh: '入选通知书', en: 'Letter of award' },
      reads: [
        '{person}同志：',
        '经{employer}推荐、专家评审和公示，您入选云南省“兴滇英才支持计划”{programme}专项。',
        '审定依据：{decision}。',
        '请与推荐单位联系，签订协议。',
      ],
      within: 'TALENT-TIMES.report',
    },
    AWARDED: {
      words: { zh: '已入选，支持中', en: 'Supported' },
      paper: { zh: '人才服务卡', en: 'Talent card' },
      certificate: { validMonths: resolveTimeLimit('TALENT-TERM.full', nationalDefault).n },
      within: 'TALENT-TIMES.yearly',
      otherwise: 'askFirst',
    },
    YEAR: { words: { zh: '待报送年度情况', en: 'Annual report due' }, within: 'TALENT-TIMES.report' },
    SUPPORTED: { words: { zh: '支持中', en: 'Supported' }, within: 'TALENT-TIMES.yearly', otherwise: ['endFull', 'askYear'] },
    LAST: { words: { zh: '待报送期末情况', en: 'Final report due' }, within: 'TALENT-TIMES.report' },
    COMPLETED: { words: { zh: '支持期满', en: 'Support completed' }, end: 'done' },
    NOT_MET: { words: { zh: '不符合申报条件', en: 'Not eligible' }, end: 'refused' },
    NOT_BACKED: {
      words: { zh: '未获推荐（可更换单位申报）', en: 'Not recommended (may reapply via another unit)' },
      end: 'withdrawn',
    },
    NOT_CHOSEN: { words: { zh: '未入选', en: 'Not selected' }, end: 'refused' },
    GIVEN_UP: { words: { zh: '已放弃（本年度不可再申报）', en: 'Forfeited for this year' }, end: 'refused' },
    STOPPED: { words: { zh: '已停止支持', en: 'Support terminated' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    recommend: {
      words: { zh: '推荐', en: 'Recommend' },
      from: 'APPLIED',
      by: 'employer',
      to: [{ when: 'answers.three == false', to: 'COUNTY' }, { to: 'JUDGED' }],
      form: 'recommendation',
    },
    decline: { words: { zh: '不推荐', en: 'Do not recommend' }, from: 'APPLIED', by: 'employer', to: 'NOT_BACKED', form: 'reason' },
    silence: {
      words: { zh: '单位逾期未答复，转县级核实', en: 'No employer reply; referred to county' },
      from: 'APPLIED',
      by: 'machine',
      to: 'UNANSWERED',
    },
    vouch: {
      words: { zh: '核实后推荐', en: 'Verify and recommend' },
      from: 'UNANSWERED',
      by: 'county',
      to: [{ when: 'answers.three', to: 'JUDGED' }, { to: 'PREFECTURE' }],
      form: 'recommendation',
    },
    accept: { words: { zh: '审查通过', en: 'Accept' }, from: 'COUNTY', by: 'county', to: 'PREFECTURE' },
    sendBack: {
      words: { zh: '退回补正', en: 'Return for correction' },
      from: 'COUNTY',
      by: 'county',
      to: 'CORRECT',
      form: 'fault',
      most: 1,
    },
    correct: { words: { zh: '提交补正', en: 'Submit corrections' }, from: 'CORRECT', by: 'applicant', to: 'APPLIED', form: 'apply' },
    lapse: { words: { zh: '逾期未补正', en: 'Not corrected in time' }, from: 'CORRECT', by: 'machine', to: 'WITHDRAWN' },
    forward: {
      words: { zh: '审查通过并报省级', en: 'Accept and forward' },
      from: 'PREFECTURE',
      by: 'prefecture',
      to: 'JUDGED',
      bulk: true,
    },
    reject: {
      words: { zh: '认定不符合条件', en: 'Mark ineligible' },
      from: ['COUNTY', 'UNANSWERED'],
      by: 'county',
      to: 'NOT_MET',
      form: 'reason',
      anytime: true,
    },
    rejectAbove: {
      words: { zh: '认定不符合条件', en: 'Mark ineligible' },
      from: 'PREFECTURE',
      by: 'prefecture',
      to: 'NOT_MET',
      form: 'reason',
      anytime: true,
    },
    choose: {
      words: { zh: '评审通过', en: 'Shortlist' },
      from: 'JUDGED',
      by: 'province',
      to: 'LISTED',
      bulk: true,
    },
    publish: {
      words: { zh: '审核通过并公示', en: 'Approve and publish' },
      from: 'LISTED',
      by: 'province',
      to: 'NOTICE',
      notWhoDid: ['choose'],
      bulk: true,
    },
    // No reason is recorded, because the experts' opinions are confidential.
    turnDown: { words: { zh: '评审不通过', en: 'Reject' }, from: 'JUDGED', by: 'province', to: 'NOT_CHOSEN' },
    goInside: {
      words: { zh: '送专家评审', en: 'Send for expert review' },
      from: 'JUDGED',
      by: 'machine',
      to: 'INSIDE',
      anytime: true,
      most: 1,
    },
    chosenInside: { words: { zh: '评审通过', en: 'Shortlisted' }, from: 'INSIDE', by: 'machine', to: 'LISTED', anytime: true },
    notChosenInside: { words: { zh: '评审未通过', en: 'Not selected' }, from: 'INSIDE', by: 'machine', to: 'NOT_CHOSEN', anytime: true },
    callBack: {
      words: { zh: '收回并另行评审', en: 'Recall for separate review' },
      from: 'INSIDE',
      by: 'head',
      to: 'JUDGED',
      form: 'reason',
      anytime: true,
    },
    noticeEnds: { words: { zh: '公示期满', en: 'Public notice ended' }, from: 'NOTICE', by: 'machine', to: 'TO_AWARD' },
    hold: {
      words: { zh: '异议查实，暂停办理', en: 'Suspended: objection upheld' },
      from: ['NOTICE', 'TO_AWARD'],
      by: ['province', 'machine'],
      to: 'OBJECTED',
      anytime: true,
      most: 1,
    },
    question: {
      words: { zh: '通知本人说明', en: 'Request statement' },
      from: 'OBJECTED',
      by: 'province',
      to: 'QUESTIONED',
      form: 'charge',
    },
    explain: { words: { zh: '提交说明', en: 'Submit statement' }, from: 'QUESTIONED', by: 'applicant', to: 'HEARD', form: 'hearing' },
    silent: { words: { zh: '逾期未说明', en: 'No statement received' }, from: 'QUESTIONED', by: 'machine', to: 'HEARD' },
    disqualify: { words: { zh: '取消资格', en: 'Disqualify' }, from: 'HEARD', by: 'province', to: 'NOT_CHOSEN', form: 'reason' },
    clear: { words: { zh: '采纳说明', en: 'Accept statement' }, from: 'HEARD', by: 'province', to: 'TO_AWARD', form: 'reason' },
    award: {
      words: { zh: '审定入选', en: 'Award' },
      from: 'TO_AWARD',
      by: 'head',
      to: 'TO_SIGN',
      form: 'decision',
      notWhoDid: ['choose', 'clear'],
      unless: 'talent-objection',
    },
    sign: { words: { zh: '确认签约', en: 'Confirm signing' }, from: 'TO_SIGN', by: 'employer', to: 'AWARDED' },
    // Not allowed while the employer's report is due.
    pay: {
      words: { zh: '登记拨款', en: 'Record payment' },
      from: ['AWARDED', 'SUPPORTED'],
      by: 'province',
      to: 'same',
      form: 'tranche',
      anytime: true,
    },
    askFirst: { words: { zh: '通知报送首年情况', en: 'First annual report requested' }, from: 'AWARDED', by: 'machine', to: 'YEAR' },
    // Must come before `askYear`: the guide follows the first step of each state, and would otherwise loop forever.
    endFull: {
      words: { zh: '支持期满', en: 'Support completed' },
      from: 'SUPPORTED',
      by: 'machine',
      to: 'LAST',
      notBefore: { after: 'award', time: 'TALENT-TERM.full' },
    },
    askYear: {
      words: { zh: '通知报送年度情况', en: 'Annual report requested' },
      from: 'SUPPORTED',
      by: 'machine',
      to: 'YEAR',
      most: 9,
    },
    follow: { words: { zh: '报送年度情况', en: 'Submit annual report' }, from: 'YEAR', by: 'employer', to: 'SUPPORTED', form: 'year' },
    conclude: { words: { zh: '报送期末情况', en: 'Submit final report' }, from: 'LAST', by: 'employer', to: 'COMPLETED', form: 'year' },
    stop: {
      words: { zh: '停止支持', en: 'Terminate support' },
      from: ['TO_SIGN', 'AWARDED', 'YEAR', 'SUPPORTED', 'LAST'],
      by: 'head',
      to: 'STOPPED',
      form: 'reason',
      anytime: true,
    },
    withdraw: {
      words: { zh: '撤回申报', en: 'Withdraw' },
      from: ['APPLIED', 'COUNTY', 'UNANSWERED', 'PREFECTURE'],
      by: 'applicant',
      to: 'WITHDRAWN',
      anytime: true,
    },
    // Once the expert review has begun, the application counts towards the limit of one per year.
    giveUp: {
      words: { zh: '放弃申报', en: 'Forfeit application' },
      from: ['JUDGED', 'INSIDE', 'LISTED', 'NOTICE', 'TO_AWARD', 'QUESTIONED'],
      by: 'applicant',
      to: 'GIVEN_UP',
      anytime: true,
    },
  },
  whole: [],
})
