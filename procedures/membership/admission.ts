/**
 * Member admission (发展党员): five stages and 25 steps, from application to archiving. Date checks, meetings and updates to the member
 * record are in server/modules/membership/admission.
 */
import { procedure, say } from '../engine/procedure.ts'
import { admissionForms } from './admissionForms.ts'

const shortLimit = { within: 'DEV-TIMES.answer' } as const
const longLimit = { within: 'DEV-TIMES.longest' } as const
const statutoryDeadline = { until: 'dueOn' } as const

const byBranch = { by: 'branch' } as const
/** The machine takes these steps when the meeting record is confirmed. */
const byMeeting = { by: ['branch', 'machine'] } as const
/** Separation of duties: a person who acted for the branch cannot act for the committee. */
const byCommittee = {
  by: 'committee',
  prepares: true,
  notWhoDid: ['open', 'talk', 'choose', 'propose', 'vet', 'train', 'review', 'fill', 'spoil', 'admit', 'request', 'decide', 'amend'],
} as const
const optionalSameState = { to: 'same', anytime: true } as const
const automatic = { by: 'machine', anytime: true } as const

const statesBeforeTarget = ['APPLIED', 'TALKED', 'CHOSEN', 'FILED', 'ACTIVIST', 'PROPOSED'] as const
const statesWithIntroducers = ['INTRODUCED', 'VETTED', 'TRAINED', 'REVIEWED', 'PREVIEWED', 'SPOILT', 'FILLED'] as const
const statesBeforeMembership = [...statesBeforeTarget, 'TARGET', ...statesWithIntroducers, 'ADMITTED', 'INTERVIEWED'] as const
const probationStates = ['APPROVED', 'REPORTED', 'PLACED', 'PROBATION', 'REQUESTED'] as const
const resolutionStates = ['TO_BE_FULL', 'TO_EXTEND', 'TO_CANCEL'] as const
const activeStates = [...statesBeforeMembership, ...probationStates, ...resolutionStates, 'FULL'] as const

export const admission = procedure({
  code: 'admission',
  version: 1,
  words: say('发展党员', 'Admission'),
  about: say(
    '从收到入党申请书到转正归档，5个阶段25步。每一步谁办、最早最迟哪天、缺什么材料，平台都算好。',
    'From the application to full membership in 25 steps. The platform says who acts, from when and until when, and which paper is missing.',
  ),
  basis: 'DEV-STEPS',
  page: '/admissions',
  fileOf: 'candidate',
  sides: { branch: { may: 'take:case' }, committee: { may: 'decide:case', above: true }, machine: 'machine' },
  forms: admissionForms,
  opens: { by: 'branch', form: 'application', state: 'APPLIED', words: say('收到入党申请书', 'Application received') },
  states: {
    APPLIED: { words: say('待派人谈话', 'To be talked with'), ...statutoryDeadline },
    TALKED: { words: say('入党申请人', 'Applicant'), untimed: true },
    CHOSEN: { words: say('积极分子待党委备案', 'Activist, to be filed'), ...shortLimit },
    FILED: { words: say('待指定培养联系人', 'To be given mentors'), ...shortLimit },
    ACTIVIST: { words: say('积极分子培养考察中', 'Activist in training'), untimed: true },
    PROPOSED: { words: say('发展对象待党委备案', 'Development target, to be filed'), ...shortLimit },
    TARGET: { words: say('待确定入党介绍人', 'To be given introducers'), ...shortLimit },
    INTRODUCED: { words: say('待政治审查', 'To be vetted'), ...longLimit },
    VETTED: { words: say('待集中培训', 'To attend the course'), ...longLimit },
    TRAINED: { words: say('待支委会审查', 'To be reviewed by the branch committee'), ...longLimit },
    REVIEWED: { words: say('待党委预审', 'For the preliminary review'), ...shortLimit },
    PREVIEWED: { words: say('待填写入党志愿书', 'To fill in the application book'), ...shortLimit },
    SPOILT: { words: say('待换发入党志愿书', 'To be given another book'), ...shortLimit },
    FILLED: { words: say('待支部大会讨论接收', 'For the general meeting'), within: 'DEV-TIMES.discuss' },
    ADMITTED: { words: say('待党委派人谈话', 'To be interviewed'), ...statutoryDeadline },
    INTERVIEWED: { words: say('待党委审批', 'To be approved'), ...statutoryDeadline },
    APPROVED: { words: say('待报上一级备案', 'To be filed above'), ...shortLimit },
    REPORTED: { words: say('待编入支部和党小组', 'To be placed in branch and group'), ...shortLimit },
    PLACED: { words: say('待入党宣誓', 'To take the oath'), ...longLimit },
    PROBATION: { words: say('预备期考察中', 'On probation'), untimed: true },
    REQUESTED: { words: say('待支部大会讨论转正', 'For the general meeting on the probation'), ...statutoryDeadline },
    TO_BE_FULL: { words: say('转正待党委审批', 'Full membership, to be approved'), ...statutoryDeadline },
    TO_EXTEND: { words: say('延长预备期待党委审批', 'Extension, to be approved'), ...statutoryDeadline },
    TO_CANCEL: { words: say('取消资格待党委审批', 'Cancellation, to be approved'), ...statutoryDeadline },
    FULL: { words: say('已转正，待材料归档', 'Full member, the file to be archived'), ...shortLimit },
    ARCHIVED: { words: say('已转正，材料已归档', 'Full member, the file archived'), end: 'done' },
    REFUSED: { words: say('党委没有批准', 'Not approved'), end: 'refused' },
    DISQUALIFIED: { words: say('已取消预备党员资格', 'Probation cancelled'), end: 'refused' },
    LEFT: { words: say('不再培养', 'Left on the way'), end: 'withdrawn' },
    MOVED: { words: say('已转出，材料随转', 'Moved, with all papers'), end: 'withdrawn' },
    ENDED: { words: say('因本人情况变化终止', 'Ended by a change in the record'), end: 'withdrawn' },
  },
  steps: {
    talk: { words: say('记谈话', 'Record the talk'), from: 'APPLIED', ...byBranch, to: 'TALKED', form: 'talk' },
    choose: {
      words: say('确定为积极分子', 'Make them an activist'),
      from: 'TALKED',
      ...byBranch,
      to: 'CHOSEN',
      form: 'choice',
      anytime: true,
    },
    file: { words: say('同意备案', 'File it'), from: 'CHOSEN', ...byCommittee, to: 'FILED', form: 'filing' },
    mentor: { words: say('指定培养联系人', 'Name the mentors'), from: 'FILED', ...byBranch, to: 'ACTIVIST', form: 'mentors' },
    examine: {
      words: say('记半年考察', 'Record an examination'),
      from: ['ACTIVIST', 'PROPOSED'],
      ...byBranch,
      ...optionalSameState,
      form: 'examination',
    },
    propose: {
      words: say('确定为发展对象', 'Propose as a target'),
      from: 'ACTIVIST',
      ...byBranch,
      to: 'PROPOSED',
      form: 'proposal',
      anytime: true,
    },
    confirm: { words: say('同意备案', 'File it'), from: 'PROPOSED', ...byCommittee, to: 'TARGET', form: 'confirmation' },
    introduce: { words: say('确定入党介绍人', 'Name the introducers'), from: 'TARGET', ...byBranch, to: 'INTRODUCED', form: 'introducers' },
    vet: { words: say('登记政审已完成', 'Note the vetting'), from: 'INTRODUCED', ...byBranch, to: 'VETTED', form: 'vetting' },
    train: { words: say('登记培训结业', 'Note the course'), from: 'VETTED', ...byBranch, to: 'TRAINED', form: 'training' },
    review: { words: say('上支委会', 'To the branch committee'), from: 'TRAINED', ...byMeeting, to: 'REVIEWED', form: 'review' },
    preview: {
      words: say('预审合格，发志愿书', 'Pass, and issue the book'),
      from: 'REVIEWED',
      ...byCommittee,
      to: 'PREVIEWED',
      form: 'preview',
    },
    fill: { words: say('登记志愿书已填好', 'Note the filled book'), from: 'PREVIEWED', ...byBranch, to: 'FILLED', form: 'book' },
    admit: { words: say('上支部大会', 'To the general meeting'), from: 'FILLED', ...byMeeting, to: 'ADMITTED', form: 'admission' },
    interview: { words: say('记谈话', 'Record the interview'), from: 'ADMITTED', ...byCommittee, to: 'INTERVIEWED', form: 'interview' },
    approve: {
      words: say('批准为预备党员', 'Approve the admission'),
      from: 'INTERVIEWED',
      ...byCommittee,
      to: 'APPROVED',
      form: 'approval',
    },
    report: { words: say('登记已报备案', 'Note the filing above'), from: 'APPROVED', ...byCommittee, to: 'REPORTED', form: 'report' },
    place: { words: say('编入支部和党小组', 'Place in branch and group'), from: 'REPORTED', ...byBranch, to: 'PLACED', form: 'placing' },
    swear: { words: say('记入党宣誓', 'Record the oath'), from: 'PLACED', ...byBranch, to: 'PROBATION', form: 'oath' },
    observe: {
      words: say('记半年考察', 'Record an examination'),
      from: ['PROBATION', 'REQUESTED'],
      ...byBranch,
      ...optionalSameState,
      form: 'observation',
    },
    request: {
      words: say('登记转正申请', 'Note the request'),
      from: 'PROBATION',
      ...byBranch,
      to: 'REQUESTED',
      form: 'request',
      anytime: true,
    },
    decide: {
      words: say('上支部大会', 'To the general meeting'),
      from: 'REQUESTED',
      ...byMeeting,
      to: [
        { when: 'answers.motion == "FULL"', to: 'TO_BE_FULL' },
        { when: 'answers.motion == "EXTEND"', to: 'TO_EXTEND' },
        { to: 'TO_CANCEL' },
      ],
      form: 'decision',
    },
    makeFull: { words: say('批准转正', 'Approve full membership'), from: 'TO_BE_FULL', ...byCommittee, to: 'FULL', form: 'settlement' },
    extend: {
      words: say('批准延长', 'Approve the extension'),
      from: 'TO_EXTEND',
      ...byCommittee,
      to: 'PROBATION',
      form: 'extension',
      most: 1,
    },
    disqualify: {
      words: say('批准取消资格', 'Approve the cancellation'),
      from: 'TO_CANCEL',
      ...byCommittee,
      to: 'DISQUALIFIED',
      form: 'settlement',
    },
    archive: { words: say('登记材料已归档', 'Note the archiving'), from: 'FULL', ...byCommittee, to: 'ARCHIVED', form: 'archive' },

    // Steps for when the committee disagrees, or has not decided within six months.
    unchoose: {
      words: say('退回支部', 'Send it back'),
      from: 'CHOSEN',
      ...byCommittee,
      to: 'TALKED',
      form: 'returned',
      most: 9,
      anytime: true,
    },
    unpropose: {
      words: say('退回支部', 'Send it back'),
      from: 'PROPOSED',
      ...byCommittee,
      to: 'ACTIVIST',
      form: 'returned',
      most: 9,
      anytime: true,
    },
    redo: {
      words: say('退回支部重新办', 'Send it back to be done again'),
      from: ['REVIEWED', 'ADMITTED', 'INTERVIEWED'],
      ...byCommittee,
      to: 'TRAINED',
      form: 'returned',
      most: 9,
      anytime: true,
    },
    reconsider: {
      words: say('退回支部复议', 'Send it back'),
      from: resolutionStates,
      ...byCommittee,
      to: 'PROBATION',
      form: 'returned',
      most: 9,
      anytime: true,
    },
    refuse: { words: say('不批准', 'Refuse'), from: 'INTERVIEWED', ...byCommittee, to: 'REFUSED', form: 'returned', anytime: true },

    correct: {
      words: say('更正谈话记录', 'Correct the talk'),
      from: 'TALKED',
      ...byBranch,
      ...optionalSameState,
      form: 'talk',
      again: true,
    },
    amend: { words: say('更正日期', 'Correct a day'), from: activeStates, ...byBranch, ...optionalSameState, form: 'correction' },
    rectify: {
      words: say('党委更正日期', 'Correct a day, as the committee'),
      from: activeStates,
      ...byCommittee,
      ...optionalSameState,
      form: 'correction',
      notWhoDid: [...byCommittee.notWhoDid, 'mentor', 'introduce', 'place', 'swear'],
    },
    changeMentors: {
      words: say('更换培养联系人', 'Change the mentors'),
      from: ['ACTIVIST', 'PROPOSED'],
      ...byBranch,
      ...optionalSameState,
      form: 'mentors',
      again: true,
      replacesMembers: true,
    },
    changeIntroducers: {
      words: say('更换入党介绍人', 'Change the introducers'),
      from: statesWithIntroducers,
      ...byBranch,
      ...optionalSameState,
      form: 'introducers',
      again: true,
      replacesMembers: true,
    },
    spoil: {
      words: say('志愿书写坏或丢了', 'The book is spoilt or lost'),
      from: ['PREVIEWED', 'FILLED'],
      ...byBranch,
      to: 'SPOILT',
      form: 'spoilt',
      most: 9,
      anytime: true,
    },
    reissue: { words: say('换发志愿书', 'Issue another book'), from: 'SPOILT', ...byCommittee, to: 'PREVIEWED', form: 'newBook' },
    hold: {
      words: say('登记纸质材料', 'Note what is there on paper'),
      from: activeStates,
      by: ['branch', 'committee'],
      ...optionalSameState,
      form: 'held',
    },
    leave: { words: say('不再培养', 'End it'), from: statesBeforeMembership, ...byBranch, to: 'LEFT', form: 'leaving', anytime: true },

    join: {
      words: say('接续以前的手续', 'Joined at their stage'),
      from: 'APPLIED',
      ...automatic,
      to: [
        { when: 'answers.joinedAs == "ACTIVIST"', to: 'FILED' },
        { when: 'answers.joinedAs == "DEVELOPMENT_TARGET"', to: 'TARGET' },
        { to: 'PROBATION' },
      ],
      form: 'joined',
    },
    cancel: {
      words: say('支部大会决议取消资格', 'The meeting resolved to cancel'),
      from: probationStates,
      ...automatic,
      to: 'TO_CANCEL',
      form: 'decision',
      most: 9,
    },
    moveOn: { words: say('转到别的支部', 'Moved to another branch'), from: activeStates, ...automatic, to: 'MOVED' },
    arrive: { words: say('连同材料转入', 'Came with all papers'), from: activeStates, ...automatic, to: 'same', form: 'moved' },
    end: { words: say('本人情况有变化，手续终止', 'The record has changed, so it ends'), from: activeStates, ...automatic, to: 'ENDED' },
  },
  whole: [],
})
