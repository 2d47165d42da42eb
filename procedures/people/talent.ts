/**
 * 兴滇英才支持计划: application, employer's recommendation, county and prefecture checks, expert review, public notice, award, and annual
 * follow-up until the support ends. The expert review and its opinions stay on the intranet.
 */
import { nationalDefault } from '#rules'
import { resolveTimeLimit } from '../engine/clock.ts'
import { procedure } from '../engine/procedure.ts'
import { trackOptions } from './tracks.ts'

export const talent = procedure({
  code: 'talent',
  version: 1,
  area: 'talent',
  province: '53',
  words: { zh: '申报兴滇英才支持计划', en: 'Xingdian talent programme' },
  about: {
    zh: '在云南全职工作的各类人才都可以申报，公务员除外。单位推荐，县、州市审查，省里评审后公示，入选的逐年给支持。',
    en: 'For those who work full-time in Yunnan, but not for civil servants. Recommended where you work, checked, judged and shown to everybody before it is awarded.',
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
        words: { zh: '您是谁？', en: 'Who are you?' },
        short: { zh: '申报人', en: 'Applicant' },
        type: 'person',
        why: { zh: '一人一年只能申报一次，按身份证号核对。', en: 'A person applies once a year, which is checked by the number.' },
      },
      civil: {
        words: {
          zh: '您是公务员吗？在党校、工会、妇联这类单位，按公务员管理的也算；不清楚的问单位',
          en: 'Are you a civil servant, or managed like one, as in party schools, unions and the women’s federation? Ask your unit if you do not know',
        },
        short: { zh: '公务员', en: 'Civil servant' },
        type: 'yes/no',
        must: {
          hold: 'answers.civil == false',
          says: { zh: '公务员和参照公务员管理的人员不能申报', en: 'Civil servants, and those managed like them, cannot apply' },
        },
        why: { zh: '按办法，这两类人员不能申报。', en: 'By the rules they cannot apply.' },
      },
      programme: {
        words: {
          zh: '申报哪个专项？只能选一个。产业创新人才找发改部门，创业人才找工信部门，外国专家找人社部门',
          en: 'Which programme? Only one. Innovators in industry, founders and foreign experts apply elsewhere: ask your unit',
        },
        short: { zh: '专项', en: 'Programme' },
        type: 'one of',
        listed: true,
        options: trackOptions,
        why: { zh: '同时报几个，当年的申报全部取消。', en: 'Whoever applies for several loses all of them that year.' },
      },
      line: {
        words: { zh: '公示时怎么介绍您？写姓名、单位和职务', en: 'How are you introduced to the public? Name, unit and office' },
        short: { zh: '公示内容', en: 'Introduced as' },
        type: 'text',
        listed: true,
        why: {
          zh: '入选前要公示，大家只看得到这一行和专项。',
          en: 'Before the award everybody reads this line and the programme, nothing else.',
        },
      },
      employer: {
        words: {
          zh: '由哪个单位推荐？列表里没有您的单位，就选它的主管部门',
          en: 'Who recommends you? If your unit is not listed, the department in charge of it',
        },
        short: { zh: '推荐单位', en: 'Recommending unit' },
        type: 'entry',
        among: { register: 'stations' },
        why: { zh: '先由单位核实，再往上报。', en: 'They confirm what you say first.' },
      },
      work: {
        words: { zh: '这几年做成了什么？涉密的内容不要写', en: 'What have you achieved? Write nothing that is secret' },
        short: { zh: '主要业绩', en: 'Achievements' },
        type: 'text',
        why: {
          zh: '专家只看这一段，不看姓名和证书。得过的奖也写在这里。',
          en: 'The experts read this alone, without your name or papers. Name your awards here too.',
        },
      },
      files: {
        words: { zh: '证书、获奖证明', en: 'Certificates and awards' },
        short: { zh: '证明材料', en: 'Papers' },
        type: 'files',
        optional: true,
        why: {
          zh: '拍照就行。只给办理的单位核实用，评审专家看不到。',
          en: 'Photos will do. The offices check them; the experts do not see them.',
        },
      },
    },
    recommendation: {
      recommendation: {
        words: { zh: '情况属实吗？为什么推荐？', en: 'Is it true, and why do you recommend them?' },
        short: { zh: '推荐意见', en: 'Recommendation' },
        type: 'text',
      },
      three: {
        words: {
          zh: '有3名以上科技领军人才或云岭学者署名推荐吗？有的免形式审查',
          en: 'Have three leaders or scholars signed for them? Then no form check',
        },
        short: { zh: '3名以上署名推荐', en: 'Three have signed' },
        type: 'yes/no',
      },
      signers: {
        words: { zh: '是哪几位？写姓名、入选的专项和年份', en: 'Who are they? Names, programmes and years' },
        short: { zh: '署名的人', en: 'Signed by' },
        type: 'text',
        when: 'answers.three',
      },
      letters: {
        words: { zh: '署名推荐信，拍照或扫描', en: 'Their signed letters, as photos or scans' },
        short: { zh: '推荐信', en: 'Letters' },
        type: 'files',
        when: 'answers.three',
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要补、要改？', en: 'What is missing or wrong?' },
        short: { zh: '要补改的', en: 'To be corrected' },
        type: 'text',
      },
    },
    reason: { reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
    charge: {
      charge: {
        words: { zh: '查实了什么？不要写是谁提的', en: 'What was found? Do not say who objected' },
        short: { zh: '查实的情况', en: 'What was found' },
        type: 'text',
      },
    },
    hearing: {
      hearing: {
        words: { zh: '您怎么说明？', en: 'What do you say to it?' },
        short: { zh: '本人说明', en: 'The applicant says' },
        type: 'text',
        why: { zh: '作出决定前，先听您说。', en: 'You are heard before it is decided.' },
      },
    },
    decision: {
      decision: {
        words: {
          zh: '省委人才工作领导小组哪天审定的？写日期和文号',
          en: 'When did the leading group for talent decide? Date and document number',
        },
        short: { zh: '审定依据', en: 'Decided by' },
        type: 'text',
      },
    },
    tranche: {
      amount: {
        words: { zh: '这一笔拨了多少元？', en: 'How many yuan were paid?' },
        short: { zh: '本笔金额', en: 'Tranche' },
        type: 'money',
      },
      voucher: { words: { zh: '拨款凭证号', en: 'Number of the voucher' }, short: { zh: '凭证号', en: 'Voucher' }, type: 'text' },
      paid: { words: { zh: '累计已拨', en: 'Paid so far' }, type: 'money', brought: true },
    },
    year: {
      year: {
        words: { zh: '这一年做了什么？还在云南全职工作吗？', en: 'What was done this year? Do they still work full-time in Yunnan?' },
        short: { zh: '年度情况', en: 'The year' },
        type: 'text',
      },
    },
  },
  tells: ['programme', 'line'],
  opens: { by: 'applicant', form: 'apply', state: 'APPLIED' },
  states: {
    APPLIED: { words: { zh: '待单位推荐', en: 'To be recommended' }, within: 'TALENT-TIMES.recommend', otherwise: 'silence' },
    COUNTY: { words: { zh: '待县里形式审查', en: 'To be checked by the county' }, within: 'TALENT-TIMES.check' },
    CORRECT: { words: { zh: '待您补改', en: 'To be corrected' }, within: 'TALENT-TIMES.correct', otherwise: 'lapse' },
    UNANSWERED: {
      words: { zh: '单位没有答复，待县里核实', en: 'The unit is silent: the county looks into it' },
      within: 'TALENT-TIMES.check',
    },
    PREFECTURE: { words: { zh: '待州市审查', en: 'To be checked by the prefecture' }, within: 'TALENT-TIMES.check' },
    JUDGED: { words: { zh: '专家评审中', en: 'With the experts' }, within: 'TALENT-TIMES.judge' },
    // Used when an intranet is paired. No extranet user has a task in this state.
    INSIDE: { words: { zh: '专家评审中', en: 'With the experts' }, within: 'TALENT-TIMES.judge' },
    LISTED: { words: { zh: '评审通过，待审核', en: 'Chosen, to be reviewed' }, within: 'TALENT-TIMES.decide' },
    NOTICE: {
      words: { zh: '拟入选，公示中', en: 'To be awarded: public notice' },
      shown: 'everybody',
      within: 'TALENT-TIMES.notice',
      otherwise: 'noticeEnds',
    },
    TO_AWARD: { words: { zh: '公示期满，待审定', en: 'To be awarded' }, within: 'TALENT-TIMES.decide' },
    OBJECTED: { words: { zh: '异议查实，待告知本人', en: 'An objection was upheld: to be told' }, within: 'TALENT-TIMES.answer' },
    QUESTIONED: {
      words: { zh: '有异议，待您说明', en: 'There is an objection: you are heard' },
      within: 'TALENT-TIMES.correct',
      otherwise: 'silent',
    },
    HEARD: { words: { zh: '待审定异议', en: 'The objection is to be decided' }, within: 'TALENT-TIMES.decide' },
    TO_SIGN: {
      words: { zh: '已入选，待签协议', en: 'Awarded, to be signed' },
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
    YEAR: { words: { zh: '待单位报年度情况', en: 'The year is to be reported' }, within: 'TALENT-TIMES.report' },
    SUPPORTED: { words: { zh: '支持中', en: 'Supported' }, within: 'TALENT-TIMES.yearly', otherwise: ['endFull', 'askYear'] },
    LAST: { words: { zh: '支持期满，待报期末情况', en: 'The term is over: its report is due' }, within: 'TALENT-TIMES.report' },
    COMPLETED: { words: { zh: '支持期满', en: 'The support has ended' }, end: 'done' },
    NOT_MET: { words: { zh: '不符合申报条件', en: 'The conditions are not met' }, end: 'refused' },
    NOT_BACKED: {
      words: { zh: '单位没有推荐，可以换单位再报', en: 'Not recommended: apply again through another unit' },
      end: 'withdrawn',
    },
    NOT_CHOSEN: { words: { zh: '未入选', en: 'Not chosen' }, end: 'refused' },
    GIVEN_UP: { words: { zh: '已放弃，今年不能再报', en: 'Given up: not again this year' }, end: 'refused' },
    STOPPED: { words: { zh: '已退出，停止支持', en: 'The support was stopped' }, end: 'refused' },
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
      words: { zh: '单位到期没有答复，转县里核实', en: 'The unit has not answered: the county looks into it' },
      from: 'APPLIED',
      by: 'machine',
      to: 'UNANSWERED',
    },
    vouch: {
      words: { zh: '核实后推荐', en: 'Recommend after looking into it' },
      from: 'UNANSWERED',
      by: 'county',
      to: [{ when: 'answers.three', to: 'JUDGED' }, { to: 'PREFECTURE' }],
      form: 'recommendation',
    },
    accept: { words: { zh: '审查通过', en: 'Accept' }, from: 'COUNTY', by: 'county', to: 'PREFECTURE' },
    sendBack: { words: { zh: '退回补改', en: 'Send back' }, from: 'COUNTY', by: 'county', to: 'CORRECT', form: 'fault', most: 1 },
    correct: { words: { zh: '补改后再交', en: 'Correct it' }, from: 'CORRECT', by: 'applicant', to: 'APPLIED', form: 'apply' },
    lapse: { words: { zh: '到期没有补改', en: 'Not corrected in time' }, from: 'CORRECT', by: 'machine', to: 'WITHDRAWN' },
    forward: {
      words: { zh: '审查通过，报省里', en: 'Accept and forward' },
      from: 'PREFECTURE',
      by: 'prefecture',
      to: 'JUDGED',
      bulk: true,
    },
    reject: {
      words: { zh: '不符合条件', en: 'Conditions not met' },
      from: ['COUNTY', 'UNANSWERED'],
      by: 'county',
      to: 'NOT_MET',
      form: 'reason',
      anytime: true,
    },
    rejectAbove: {
      words: { zh: '不符合条件', en: 'Conditions not met' },
      from: 'PREFECTURE',
      by: 'prefecture',
      to: 'NOT_MET',
      form: 'reason',
      anytime: true,
    },
    choose: {
      words: { zh: '评审通过', en: 'Chosen' },
      from: 'JUDGED',
      by: 'province',
      to: 'LISTED',
      bulk: true,
    },
    publish: {
      words: { zh: '审核同意，公示', en: 'Reviewed: show it to everybody' },
      from: 'LISTED',
      by: 'province',
      to: 'NOTICE',
      notWhoDid: ['choose'],
      bulk: true,
    },
    // No reason is recorded, because the experts' opinions are confidential.
    turnDown: { words: { zh: '评审未通过', en: 'Not chosen' }, from: 'JUDGED', by: 'province', to: 'NOT_CHOSEN' },
    goInside: {
      words: { zh: '送专家评审', en: 'Sent to the experts' },
      from: 'JUDGED',
      by: 'machine',
      to: 'INSIDE',
      anytime: true,
      most: 1,
    },
    chosenInside: { words: { zh: '评审通过', en: 'Chosen' }, from: 'INSIDE', by: 'machine', to: 'LISTED', anytime: true },
    notChosenInside: { words: { zh: '评审未通过', en: 'Not chosen' }, from: 'INSIDE', by: 'machine', to: 'NOT_CHOSEN', anytime: true },
    callBack: {
      words: { zh: '收回，另行组织评审', en: 'Call it back, to be judged otherwise' },
      from: 'INSIDE',
      by: 'head',
      to: 'JUDGED',
      form: 'reason',
      anytime: true,
    },
    noticeEnds: { words: { zh: '公示期满', en: 'The notice has ended' }, from: 'NOTICE', by: 'machine', to: 'TO_AWARD' },
    hold: {
      words: { zh: '有异议查实，暂停', en: 'An objection was upheld' },
      from: ['NOTICE', 'TO_AWARD'],
      by: ['province', 'machine'],
      to: 'OBJECTED',
      anytime: true,
      most: 1,
    },
    question: {
      words: { zh: '告知本人，听取说明', en: 'Tell the applicant, and hear them' },
      from: 'OBJECTED',
      by: 'province',
      to: 'QUESTIONED',
      form: 'charge',
    },
    explain: { words: { zh: '说明', en: 'Explain' }, from: 'QUESTIONED', by: 'applicant', to: 'HEARD', form: 'hearing' },
    silent: { words: { zh: '到期没有说明', en: 'Nothing was said in time' }, from: 'QUESTIONED', by: 'machine', to: 'HEARD' },
    disqualify: { words: { zh: '取消资格', en: 'Cancel it' }, from: 'HEARD', by: 'province', to: 'NOT_CHOSEN', form: 'reason' },
    clear: { words: { zh: '说明成立，继续', en: 'They are right: go on' }, from: 'HEARD', by: 'province', to: 'TO_AWARD', form: 'reason' },
    award: {
      words: { zh: '审定入选', en: 'Award' },
      from: 'TO_AWARD',
      by: 'head',
      to: 'TO_SIGN',
      form: 'decision',
      notWhoDid: ['choose', 'clear'],
      unless: 'talent-objection',
    },
    sign: { words: { zh: '已签协议', en: 'Signed' }, from: 'TO_SIGN', by: 'employer', to: 'AWARDED' },
    // Not allowed while the employer's report is due.
    pay: {
      words: { zh: '登记拨款', en: 'Note a tranche' },
      from: ['AWARDED', 'SUPPORTED'],
      by: 'province',
      to: 'same',
      form: 'tranche',
      anytime: true,
    },
    askFirst: { words: { zh: '满一年，请单位报情况', en: 'A year has passed' }, from: 'AWARDED', by: 'machine', to: 'YEAR' },
    // Must come before `askYear`: the guide follows the first step of each state, and would otherwise loop forever.
    endFull: {
      words: { zh: '支持期满', en: 'The support has ended' },
      from: 'SUPPORTED',
      by: 'machine',
      to: 'LAST',
      notBefore: { after: 'award', time: 'TALENT-TERM.full' },
    },
    askYear: {
      words: { zh: '又满一年，请单位报情况', en: 'Another year has passed' },
      from: 'SUPPORTED',
      by: 'machine',
      to: 'YEAR',
      most: 9,
    },
    follow: { words: { zh: '报年度情况', en: 'Report the year' }, from: 'YEAR', by: 'employer', to: 'SUPPORTED', form: 'year' },
    conclude: { words: { zh: '报期末情况', en: 'Report the whole term' }, from: 'LAST', by: 'employer', to: 'COMPLETED', form: 'year' },
    stop: {
      words: { zh: '停止支持', en: 'Stop the support' },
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
      words: { zh: '放弃申报', en: 'Give up' },
      from: ['JUDGED', 'INSIDE', 'LISTED', 'NOTICE', 'TO_AWARD', 'QUESTIONED'],
      by: 'applicant',
      to: 'GIVEN_UP',
      anytime: true,
    },
  },
  whole: [],
})
