/**
 * Transfer from another province or the army (省外转入), with a paper letter or a signed file. The member is added to the roster only on
 * arrival.
 */
import { educations, ethnicities } from '#contract/codes'
import { procedure, say } from '../engine/procedure.ts'
import { genderOptions, suppliedField, newBranch, branchReassignmentSteps, reason, stageOptions } from './transfer.ts'

export const transferIn = procedure({
  code: 'transfer-in',
  version: 1,
  words: say('省外、军队转入', 'Transfer from another province or the army'),
  about: say(
    '党员拿着外省或军队的介绍信来，党委照信登记、编入支部；支部见到本人后点“人已报到”，党委再寄回回执。',
    'A member brings a letter from another province or the army. The committee enters it and names a branch; once the branch has seen them, the receipt goes back.',
  ),
  basis: 'TRF-COMMITTEE',
  sides: { receiver: { may: 'decide:case' }, home: { may: 'take:case', whose: 'newBranch' }, machine: 'machine' },
  forms: {
    letter: {
      issuer: {
        words: say('介绍信是哪个党委开的？', 'Which committee wrote the letter?'),
        short: say('转出党委', 'Sending committee'),
        type: 'text',
        listed: true,
      },
      letterNo: {
        words: say('介绍信的编号是多少？', 'What is its number?'),
        short: say('介绍信编号', 'Number of the letter'),
        type: 'text',
        listed: true,
      },
      issuedOn: { words: say('哪天开的？', 'On which day was it issued?'), short: say('开出日期', 'Issued on'), type: 'day', lies: 'back' },
      days: {
        words: say('有效期几天？', 'For how many days is it valid?'),
        short: say('有效天数', 'Days of validity'),
        type: 'number',
        between: [1, 365],
      },
      person: {
        words: say('是哪位党员？请对照身份证填写。', 'Who is it? Copy it from their identity card.'),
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
          says: say('入党日期不能晚于介绍信开出日期，请核对', 'They cannot have joined after the letter was issued; check both dates'),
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
          says: say('转正日期不能早于入党日期', 'Nobody becomes a full member before joining'),
        },
      },
      duesUntil: {
        words: say('党费交到哪个月？选那个月的任意一天。', 'Until which month are dues paid? Choose any day of it.'),
        short: say('党费交至', 'Dues paid until'),
        type: 'day',
      },
      gender: { ...suppliedField('性别', 'Gender', 'one of'), options: genderOptions },
      bornOn: suppliedField('出生日期', 'Born on', 'day'),
      validUntil: suppliedField('有效期至', 'Valid until', 'day'),
      signedBy: suppliedField('文件签名已核验', 'The file was signed by'),
    },
    place: { newBranch },
    merged: { newBranch: suppliedField('接收支部', 'Receiving branch', 'entry') },
    reason,
    arrival: { receiptBy: suppliedField('回执最迟寄出', 'The receipt goes back by', 'day') },
  },
  opens: { by: 'receiver', form: 'letter', state: 'PLACING', words: say('登记介绍信', 'Letter entered') },
  states: {
    PLACING: { words: say('等党委编入支部', 'The committee names a branch'), within: 'TRF-TIMES.accept', until: 'validUntil' },
    ACCEPTED: {
      words: say('等党员到支部报到', 'The member reports to the branch'),
      until: 'validUntil',
      remind: 'TRF-TIMES.daysBefore',
      followedBy: ['receiver'],
    },
    ARRIVED: {
      words: say('已报到，等寄回回执', 'Arrived; the receipt is to be sent'),
      until: 'receiptBy',
      paper: say('介绍信回执', 'Receipt of the letter'),
    },
    DONE: { words: say('回执已寄出，转接完成', 'The receipt was sent; the transfer is done'), end: 'done' },
    REFUSED: {
      words: say('不能接收', 'Not accepted'),
      paper: say('不予接收的说明', 'Why it was not accepted'),
      reads: [
        '{issuer}：',
        '你处为{person}同志开出的介绍信（编号{letterNo}），我们不能接收，原因是：{reason}。',
        '该同志的组织关系仍在你处。',
      ],
      end: 'refused',
    },
    EXPIRED: { words: say('介绍信过期，人没有报到', 'The letter expired and nobody came'), end: 'withdrawn' },
  },
  steps: {
    accept: {
      words: say('接收，编入支部', 'Accept into a branch'),
      from: 'PLACING',
      by: 'receiver',
      to: 'ACCEPTED',
      form: 'place',
      judges: true,
    },
    refuse: { words: say('不能接收', 'Cannot accept'), from: 'PLACING', by: 'receiver', to: 'REFUSED', form: 'reason', judges: true },
    arrive: {
      words: say('人已报到', 'They have arrived'),
      from: 'ACCEPTED',
      by: 'home',
      to: 'ARRIVED',
      form: 'arrival',
      notWhoDid: ['open', 'accept'],
    },
    ...branchReassignmentSteps,
    expire: { words: say('过了有效期', 'Expired'), from: ['PLACING', 'ACCEPTED'], by: 'machine', to: 'EXPIRED', anytime: true },
    reply: { words: say('回执已寄出', 'The receipt was sent'), from: 'ARRIVED', by: 'receiver', to: 'DONE' },
  },
  whole: [],
})
