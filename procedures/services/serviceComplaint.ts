/**
 * Complaint about the handling of an open or closed case (办事投诉). It is a separate case, so the staff concerned can neither read nor
 * close it. It pauses no deadline and is not an appeal against a decision. Source: rule SVC-COMPLAINT.
 */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const serviceComplaint = procedure({
  code: 'service-complaint',
  version: 1,
  words: say('办事投诉', 'Service complaint'),
  about: say(
    '遇拖延推诿、额外索要材料或违规收费，可向县政务服务管理局投诉，对答复不满意可申请上级复核。本人手机提交的，经办单位不可见；窗口代录的，该窗口可见。',
    'Report delays, extra document demands or improper fees to the county service bureau, with review by its superior. The handling office cannot see complaints from your own phone; a counter that files one for you can.',
  ),
  basis: 'SVC-COMPLAINT',
  apart: 'handlers',
  sides: {
    citizen: 'applicant',
    machine: 'machine',
    bureau: { matter: 'ANY', level: 'COUNTY' },
    above: { matter: 'ANY', level: 'PREFECTURE' },
  },
  forms: {
    complain: {
      ground: {
        words: say('遇到了什么问题？', 'What is wrong?'),
        short: say('投诉类别', 'Complaint type'),
        type: 'one of',
        options: {
          LATE: say('拖延办理', 'Delay'),
          PASSED: say('推诿或拒绝收件', 'Passed around or turned away'),
          PAPERS: say('额外索要材料或证明', 'Extra documents demanded'),
          MONEY: say('违规收费', 'Improper fees'),
          MANNER: say('服务态度差', 'Poor attitude'),
          OTHER: say('其他', 'Other'),
        },
        listed: true,
        why: say('用于分派处理。', 'Used to route your complaint.'),
      },
      what: {
        words: say('在哪里、哪天、发生了什么？', 'Where and when was it, and what happened?'),
        short: say('投诉内容', 'Details'),
        type: 'text',
        why: say('请写明时间、地点和经过。', 'State when, where and what happened.'),
      },
      number: {
        words: say('是哪一件？请填写回执上的编号', 'Which case? The number on its receipt'),
        short: say('办件编号', 'Case number'),
        type: 'text',
        optional: true,
        why: say(
          '见收件回执，用于调阅办件。未收件的无需填写。',
          'Shown on the receipt; lets the bureau view the case. Leave blank if there is none.',
        ),
      },
      about: { words: say('被投诉办件', 'Related case'), type: 'entry', brought: true },
    },
    answer: {
      answer: {
        words: say('查到什么，怎么处理？投诉人可见', 'What are the findings and actions? Visible to the complainant'),
        short: say('答复内容', 'Reply'),
        type: 'text',
      },
    },
    objection: {
      objection: {
        words: say('哪里还没解决？', 'What remains unresolved?'),
        short: say('复核理由', 'Reason for review'),
        type: 'text',
        why: say('作为上级复核依据。', 'Used in the superior’s review.'),
      },
    },
  },
  voiding: { remedy: remedies.answered },
  opens: { by: 'citizen', form: 'complain', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: say('待核实答复', 'Awaiting investigation'), within: 'SVC-COMPLAINT.answer' },
    ANSWERED: {
      words: say('已答复（可申请复核）', 'Answered (review available)'),
      within: 'SVC-COMPLAINT.object',
      otherwise: 'rest',
    },
    OBJECTED: { words: say('待上级复核', 'Awaiting review'), within: 'SVC-COMPLAINT.review' },
    CLOSED: { words: say('已办结', 'Closed'), end: 'done' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    answer: { words: say('答复', 'Reply'), from: 'RECEIVED', by: 'bureau', to: 'ANSWERED', form: 'answer', notWhoDid: ['open'] },
    object: {
      words: say('申请上级复核', 'Request review'),
      from: 'ANSWERED',
      by: 'citizen',
      to: 'OBJECTED',
      form: 'objection',
      anytime: true,
    },
    rest: { words: say('未申请复核，自动办结', 'Closed: no review requested'), from: 'ANSWERED', by: 'machine', to: 'CLOSED' },
    review: {
      words: say('复核答复', 'Review'),
      from: 'OBJECTED',
      by: 'above',
      to: 'CLOSED',
      form: 'answer',
      notWhoDid: ['open', 'answer'],
    },
    withdraw: { words: say('撤回投诉', 'Withdraw'), from: ['RECEIVED', 'OBJECTED'], by: 'citizen', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
