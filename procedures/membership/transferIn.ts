/**
 * Transfer from any committee outside the platform, or the army (外地转入), with a paper letter or a signed file. The member is added to the roster only on
 * arrival.
 */
import { educations, ethnicities } from '#contract/codes'
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { area, distance, genderOptions, suppliedField, newBranch, branchReassignmentSteps, reason, stageOptions } from './transfer.ts'

/** The fields that identify a letter from outside the platform. */
export const letterHeading = {
  issuer: {
    words: say('介绍信是哪个党委开的？', 'Which committee issued the letter?'),
    short: say('转出党委', 'Sending committee'),
    type: 'text',
    listed: true,
  },
  letterNo: {
    words: say('介绍信的编号是多少？', 'What is its number?'),
    short: say('介绍信编号', 'Letter number'),
    type: 'text',
    listed: true,
  },
  issuedOn: { words: say('哪天开的？', 'On which day was it issued?'), short: say('开具日期', 'Issued on'), type: 'day', lies: 'back' },
} as const

export const transferIn = procedure({
  code: 'transfer-in',
  version: 1,
  words: say('外地、军队转入', 'Transfer from elsewhere or the military'),
  about: say(
    '党员持本平台以外（本省、外省或军队）的介绍信转入的，由党委登记并编入支部；支部确认报到后，党委寄回回执。',
    'The committee registers the transfer letter and assigns a branch, then returns the receipt once the branch confirms arrival.',
  ),
  basis: 'TRF-COMMITTEE',
  sides: { receiver: { may: 'decide:case' }, home: { may: 'take:case', whose: 'newBranch' }, machine: 'machine' },
  forms: {
    letter: {
      ...letterHeading,
      area: { ...area, optional: true, why: say('军队转入的不填。', 'Leave blank for the military.') },
      distance,
      days: {
        words: say('有效期几天？', 'For how many days is it valid?'),
        short: say('有效天数', 'Validity (days)'),
        type: 'number',
        between: [1, 365],
      },
      person: {
        words: say('是哪位党员？请对照身份证填写。', 'Which member? Enter the details from their identity card.'),
        short: say('党员', 'Member'),
        type: 'person',
      },
      ethnicity: { words: say('民族', 'Ethnicity'), type: 'one of', options: ethnicities.words },
      education: { words: say('学历', 'Education'), type: 'one of', options: educations.words },
      stage: {
        words: say('正式党员还是预备党员？', 'A full member, or on probation?'),
        short: say('人员类别', 'Stage'),
        type: 'one of',
        options: stageOptions,
      },
      joinedOn: {
        words: say('哪天入党的？', 'When did they join?'),
        short: say('入党日期', 'Joined on'),
        type: 'day',
        lies: 'back',
        must: {
          hold: 'answers.joinedOn <= answers.issuedOn',
          says: say('入党日期不能晚于介绍信开具日期，请核对', 'The joining date cannot be after the letter’s issue date. Check both'),
        },
      },
      fullMemberOn: {
        words: say('哪天转正的？', 'When did they become a full member?'),
        short: say('转正日期', 'Full member since'),
        type: 'day',
        lies: 'back',
        when: 'answers.stage == "FULL"',
        must: {
          hold: 'answers.fullMemberOn >= answers.joinedOn',
          says: say('转正日期不能早于入党日期', 'The full membership date cannot be before the joining date'),
        },
      },
      duesUntil: {
        words: say('党费交到哪个月？请选择该月任意一天。', 'Until which month are dues paid? Choose any day of it.'),
        short: say('党费交至', 'Dues paid until'),
        type: 'day',
      },
      gender: { ...suppliedField('性别', 'Gender', 'one of'), options: genderOptions },
      bornOn: suppliedField('出生日期', 'Date of birth', 'day'),
      validUntil: suppliedField('有效期至', 'Valid until', 'day'),
      signedBy: suppliedField('文件签名已核验', 'Verified signer'),
    },
    place: { newBranch },
    merged: { newBranch: suppliedField('接收支部', 'Receiving branch', 'entry') },
    reason,
    arrival: { receiptBy: suppliedField('回执寄出期限', 'Receipt deadline', 'day') },
  },
  voiding: { remedy: remedies.ledger },
  opens: { by: 'receiver', form: 'letter', state: 'PLACING', words: say('登记介绍信', 'Letter registered') },
  correction: { reopens: ['arrive'] },
  states: {
    PLACING: { words: say('待编入支部', 'Awaiting branch assignment'), within: 'TRF-TIMES.accept', until: 'validUntil' },
    ACCEPTED: {
      words: say('待党员报到', 'Awaiting arrival'),
      until: 'validUntil',
      remind: 'TRF-TIMES.daysBefore',
      followedBy: ['receiver'],
    },
    ARRIVED: {
      words: say('已报到，待寄回执', 'Arrived, receipt to be sent'),
      until: 'receiptBy',
      paper: say('介绍信回执', 'Transfer receipt'),
    },
    DONE: { words: say('回执已寄出，转接完成', 'Receipt sent, transfer completed'), end: 'done' },
    REFUSED: {
      words: say('未予接收', 'Not accepted'),
      paper: say('不予接收的说明', 'Notice of non-acceptance'),
      reads: [
        '{issuer}：',
        '你处为{person}同志开具的介绍信（编号{letterNo}），我处不予接收，原因：{reason}。',
        '该同志的组织关系仍在你处。',
      ],
      end: 'refused',
    },
    EXPIRED: { words: say('已过期（未报到）', 'Expired (member did not report)'), end: 'withdrawn' },
  },
  steps: {
    accept: {
      words: say('接收并编入支部', 'Accept and assign branch'),
      from: 'PLACING',
      by: 'receiver',
      to: 'ACCEPTED',
      form: 'place',
      judges: true,
    },
    refuse: { words: say('不予接收', 'Decline transfer'), from: 'PLACING', by: 'receiver', to: 'REFUSED', form: 'reason', judges: true },
    arrive: {
      words: say('确认报到', 'Confirm arrival'),
      from: 'ACCEPTED',
      by: 'home',
      to: 'ARRIVED',
      form: 'arrival',
      notWhoDid: ['open', 'accept'],
    },
    ...branchReassignmentSteps,
    expire: { words: say('有效期届满', 'Expired'), from: ['PLACING', 'ACCEPTED'], by: 'machine', to: 'EXPIRED', anytime: true },
    reply: { words: say('确认寄出回执', 'Confirm receipt sent'), from: 'ARRIVED', by: 'receiver', to: 'DONE' },
  },
  whole: [],
})
