/** The forms for each step of member admission (发展党员). Each date is when the event happened, which may be long before it is entered. */
import { educations, ethnicities } from '#contract/codes'
import { type Field, type Form, say } from '../engine/procedure.ts'

const pastDateField = (zh: string, en: string): Field => ({ words: say(zh, en), type: 'day', lies: 'back' })
const textField = (zh: string, en: string): Field => ({ words: say(zh, en), type: 'text' })
const memberField = (zh: string, en: string): Field => ({ words: say(zh, en), type: 'member' })
const optional = (field: Field): Field => ({ ...field, optional: true })
const suppliedField = (type: Field['type'], zh: string, en: string): Field => ({ words: say(zh, en), type, brought: true })

const dueOn = suppliedField('day', '下一步的期限', 'The next step is due')
const opinion = optional(textField('补充意见', 'Anything to add'))
const postedOn = optional(pastDateField('哪天贴出公示？', 'When did the public notice go up?'))
const bookNumber = textField('《入党志愿书》编号', 'Number of the application book')
const settledOn = pastDateField('党委哪天审批的？', 'When did the committee decide?')
const findings = textField('这半年表现怎样，还有什么不足？', 'How did this half year go, and what is lacking?')

/** Copied from the confirmed meeting record. */
const meetingFields = {
  gathering: suppliedField('text', '会议', 'Meeting'),
  resolved: suppliedField('text', '决议', 'Resolution'),
  counted: suppliedField('text', '表决情况', 'Votes'),
  countedEn: suppliedField('text', '表决情况（英文）', 'Votes, in English'),
}

/** The documents in an admission file, in archive order. */
const documentOptions = {
  application: say('入党申请书', 'Application'),
  talk: say('同入党申请人谈话记录', 'Record of the talk'),
  recommendation: say('入党积极分子推荐表', 'Recommendation'),
  filing: say('入党积极分子备案表', 'Filing of the activist'),
  examination: say('入党积极分子培养考察登记表', 'Examinations of the activist'),
  target: say('发展对象备案表', 'Filing of the development target'),
  vetting: say('政治审查材料', 'Political vetting'),
  training: say('集中培训结业证明', 'Certificate of the course'),
  review: say('支部委员会审查意见', 'Review by the branch committee'),
  preview: say('预审意见', 'Preliminary review'),
  book: say('入党志愿书', 'Application book'),
  admission: say('接收预备党员决议和票决情况', 'Resolution of admission'),
  interview: say('党委派人谈话记录', 'Record of the interview'),
  approval: say('接收预备党员审批意见', 'Approval of the admission'),
  oath: say('入党宣誓记录', 'Record of the oath'),
  observation: say('预备党员考察登记表', 'Examinations on probation'),
  request: say('转正申请书', 'Request to become a full member'),
  decision: say('预备期满决议和票决情况', 'Resolution on the probation'),
  settlement: say('预备期满审批意见', 'Approval at the end of the probation'),
}

export const admissionForms = {
  application: {
    person: { words: say('谁申请入党？', 'Who applies?'), type: 'person' },
    appliedOn: pastDateField('哪天收到入党申请书？', 'When was the application received?'),
    ethnicity: { words: say('民族', 'Ethnicity'), type: 'one of', options: ethnicities.words },
    education: { words: say('学历', 'Education'), type: 'one of', options: educations.words },
    work: optional(textField('工作单位和职务，或者职业', 'Work')),
    candidate: suppliedField('member', '申请人', 'Applicant'),
    formerUntil: suppliedField('day', '曾有党籍，至', 'Once a member, until'),
    dueOn,
  },
  joined: {
    joinedAs: suppliedField('text', '接续时的人员类别', 'Stage on joining'),
    activistOn: suppliedField('day', '确定为积极分子', 'Activist since'),
    targetOn: suppliedField('day', '列为发展对象', 'Development target since'),
    admittedOn: suppliedField('day', '支部大会通过', 'Admitted on'),
    extendedUntil: suppliedField('day', '预备期延长到', 'Probation extended until'),
    examined: suppliedField('number', '已考察次数', 'Examinations so far'),
    observed: suppliedField('number', '预备期已考察次数', 'Examinations on probation so far'),
  },
  talk: {
    talkedOn: pastDateField('哪天谈的话？', 'When was the talk?'),
    talker: textField('谁去谈的？', 'Who talked with them?'),
    gist: textField('谈话要点：基本情况、入党动机', 'What was said: who they are, why they want to join'),
  },
  choice: {
    activistOn: pastDateField('支委会（或支部大会）哪天确定的？', 'When did the branch decide?'),
    recommendedBy: {
      words: say('怎么推荐的？', 'Recommended by whom?'),
      type: 'some of',
      options: { MEMBERS: say('党员推荐', 'By members'), LEAGUE: say('群团组织推优', 'By the youth league or another mass organisation') },
    },
    opinion,
  },
  filing: { filedOn: pastDateField('党委哪天备案的？', 'When did the committee file it?'), opinion },
  mentors: { mentor: memberField('培养联系人', 'Mentor'), secondMentor: optional(memberField('第二名培养联系人', 'Second mentor')) },
  examination: {
    examinedOn: pastDateField('哪天考察的？', 'When was the examination?'),
    findings,
    examined: suppliedField('number', '第几次', 'Number'),
  },
  proposal: {
    proposedOn: pastDateField('支委会（或支部大会）哪天讨论同意的？', 'When did the branch agree?'),
    heard: textField('党小组、培养联系人、党员和群众的意见', 'What the group, the mentors, members and others said'),
  },
  confirmation: { targetOn: pastDateField('党委哪天同意备案的？', 'When did the committee agree?'), opinion },
  introducers: {
    introducer: memberField('第一介绍人', 'First introducer'),
    secondIntroducer: memberField('第二介绍人', 'Second introducer'),
  },
  // Vetting (政审) findings about the applicant and their relatives stay on paper: the extranet must not store them.
  vetting: {
    vettedOn: pastDateField('政治审查哪天作出合格结论？', 'When was the vetting concluded?'),
    vettedBy: {
      ...textField('哪个党组织审查的？（审查内容不要写在这里）', 'Which organisation did it? (Write nothing of what it found)'),
      must: {
        hold: 'size(answers.vettedBy) <= 30',
        says: say('只写党组织的名称，30个字以内；审查内容不进平台', 'Only the name of the organisation, in 30 characters'),
      },
    },
  },
  training: {
    trainedOn: pastDateField('培训哪天结业？', 'When did the course end?'),
    days: { words: say('培训几天？', 'How many days?'), type: 'number', between: [0, 90] },
    hours: {
      words: say('多少学时？', 'How many hours?'),
      type: 'number',
      between: [0, 720],
      must: {
        hold: 'answers.hours <= answers.days * 24.0',
        says: say('学时与培训天数不符，请核对', 'The hours do not fit into the days; check both'),
      },
    },
  },
  review: { ...meetingFields, reviewedOn: suppliedField('day', '审查日期', 'Reviewed on') },
  preview: { previewedOn: pastDateField('党委哪天预审的？', 'When was the preliminary review?'), bookNumber, opinion },
  book: { filledOn: pastDateField('《入党志愿书》哪天填好的？', 'When was the book filled in?'), postedOn },
  spoilt: { reason: textField('为什么作废？', 'Why is it void?') },
  newBook: { bookNumber },
  admission: { ...meetingFields, admittedOn: suppliedField('day', '支部大会通过', 'Admitted on'), dueOn },
  interview: {
    interviewedOn: pastDateField('哪天谈的话？', 'When was the interview?'),
    interviewer: textField('哪位党委委员或组织员去谈的？', 'Which member of the committee or organiser held it?'),
    impression: textField('谈话情况和对能否入党的意见', 'How it went, and whether they should be admitted'),
  },
  approval: {
    approvedOn: pastDateField('党委会哪天审批的？', 'When did the committee decide?'),
    delay: optional(textField('超过期限的，是什么特殊情况？', 'If it is late, for which special reason?')),
  },
  returned: { returnedOn: pastDateField('党委哪天决定的？', 'When did the committee decide?'), reason: textField('为什么？', 'Why?') },
  report: { reportedOn: pastDateField('哪天报上一级党委组织部门备案的？', 'When was it filed with the department above?') },
  placing: { group: optional(textField('编入哪个党小组？', 'Into which group?')) },
  oath: { swornOn: pastDateField('哪天宣誓的？', 'When was the oath taken?'), leader: textField('谁领誓？', 'Who led it?') },
  observation: {
    observedOn: pastDateField('哪天考察的？', 'When was the examination?'),
    findings,
    observed: suppliedField('number', '第几次', 'Number'),
  },
  request: { requestedOn: pastDateField('哪天收到转正申请书？', 'When was the request received?'), postedOn, dueOn },
  decision: {
    ...meetingFields,
    decidedOn: suppliedField('day', '支部大会决议', 'Resolved on'),
    motion: suppliedField('text', '决议事项', 'Motion'),
    dueOn,
  },
  settlement: { settledOn, opinion },
  extension: {
    settledOn,
    months: suppliedField('number', '支部大会决议延长的月数', 'Months, as the meeting resolved'),
    opinion,
    extendedUntil: suppliedField('day', '预备期延长到', 'Probation extended until'),
  },
  archive: {
    archivedOn: pastDateField('哪天归档的？', 'When was it filed?'),
    keptIn: {
      words: say('存在哪里？', 'Where is it kept?'),
      type: 'one of',
      options: { COMMITTEE: say('党员档案，党委保存', 'With the committee'), PERSONNEL: say('本人人事档案', 'In the personnel file') },
    },
  },
  // Two kinds of date cannot be corrected here: meeting dates come from the meeting record, and the end of probation is already in the
  // member record.
  correction: {
    which: {
      words: say('哪个日子登记错了？', 'Which day is wrong?'),
      type: 'one of',
      options: {
        appliedOn: say('收到入党申请书', 'Application'),
        talkedOn: say('同申请人谈话', 'Talk'),
        activistOn: say('确定为积极分子', 'Made an activist'),
        filedOn: say('积极分子备案', 'Activist filed'),
        examinedOn: say('积极分子最近一次考察', 'Last examination of the activist'),
        proposedOn: say('确定为发展对象', 'Proposed as a target'),
        targetOn: say('发展对象备案', 'Target filed'),
        vettedOn: say('政治审查', 'Political vetting'),
        trainedOn: say('培训结业', 'End of the course'),
        previewedOn: say('党委预审', 'Preliminary review'),
        filledOn: say('填好志愿书', 'Book filled in'),
        postedOn: say('贴出公示', 'Public notice'),
        interviewedOn: say('党委派人谈话', 'Interview'),
        approvedOn: say('批准为预备党员', 'Admission approved'),
        reportedOn: say('报上一级备案', 'Filed above'),
        swornOn: say('入党宣誓', 'Oath'),
        observedOn: say('预备期最近一次考察', 'Last examination on probation'),
        requestedOn: say('收到转正申请书', 'Request to become a full member'),
      },
    },
    day: pastDateField('应该是哪天？', 'Which day is right?'),
    reason: textField('为什么更正？', 'Why is it corrected?'),
    was: suppliedField('day', '原来登记的', 'It was written down as'),
  },
  held: { held: { words: say('哪些材料有纸质原件？', 'Which papers are there on paper?'), type: 'some of', options: documentOptions } },
  leaving: {
    leftOn: pastDateField('哪天起不再培养？', 'From which day?'),
    why: {
      words: say('为什么？', 'Why?'),
      type: 'one of',
      options: {
        OWN: say('本人撤回申请', 'They withdrew'),
        BRANCH: say('支部研究决定不再培养', 'The branch decided so'),
        GONE: say('到平台以外的地方去了', 'They went where the platform does not reach'),
        MISTAKE: say('登记错了', 'It was written down by mistake'),
      },
    },
  },
  moved: { formerBranch: suppliedField('text', '原党支部', 'Former branch') },
} satisfies Record<string, Form>
