/**
 * Complaint about the handling of an open or closed case (办事投诉). It is a separate case, so the staff concerned can neither read nor
 * close it. It pauses no deadline and is not an appeal against a decision. Source: rule SVC-COMPLAINT.
 */
import { procedure, say } from '../engine/procedure.ts'

export const serviceComplaint = procedure({
  code: 'service-complaint',
  version: 1,
  words: say('办事投诉', 'Complain about a service'),
  about: say(
    '办事被拖延、推诿、多要材料或乱收费，可以向县政务服务管理局投诉。用自己的手机投诉，经办单位看不到；请窗口代写的，那个窗口看得到。对答复不满意，还可以请州市复核。',
    'If your case is delayed or passed around, or papers or money are asked beyond the guide, tell the county’s service bureau; sent from your own phone, the office that handles it cannot read this; a counter that writes it down for you can. The prefecture reviews an answer that you do not accept.',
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
        short: say('投诉类别', 'Ground'),
        type: 'one of',
        options: {
          LATE: say('拖着不办', 'It is not being done'),
          PASSED: say('推来推去，或不肯收件', 'Sent from door to door, or turned away'),
          PAPERS: say('多要材料或证明', 'Papers beyond the guide'),
          MONEY: say('乱收费', 'Money beyond the guide'),
          MANNER: say('态度不好', 'Bad manners'),
          OTHER: say('其他', 'Something else'),
        },
        listed: true,
        why: say('用来分派给合适的人。', 'So that the right person gets it.'),
      },
      what: {
        words: say('在哪里、哪天、发生了什么？', 'Where and when was it, and what happened?'),
        short: say('经过', 'What happened'),
        type: 'text',
        why: say('按您说的去核实。', 'This is what is looked into.'),
      },
      number: {
        words: say('是哪一件？填回执上的编号', 'Which case? The number on its receipt'),
        short: say('办件编号', 'Number of the case'),
        type: 'text',
        optional: true,
        why: say(
          '填了，受理投诉的人才能查看那件事。没收件的不用填。',
          'It lets the bureau read that case. Leave it out if none was opened.',
        ),
      },
      about: { words: say('投诉的办件', 'The case'), type: 'entry', brought: true },
    },
    answer: {
      answer: {
        words: say('查到什么，怎么处理？投诉人会看到', 'What was found, and what is done? They read it'),
        short: say('答复', 'Answer'),
        type: 'text',
      },
    },
    objection: {
      objection: {
        words: say('哪里还没解决？', 'What is not settled?'),
        short: say('复核理由', 'Objection'),
        type: 'text',
        why: say('州市按这个复核。', 'The prefecture looks into this.'),
      },
    },
  },
  opens: { by: 'citizen', form: 'complain', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: say('待核实答复', 'To be looked into'), within: 'SVC-COMPLAINT.answer' },
    ANSWERED: {
      words: say('已答复，不满意可请复核', 'Answered; you may have it reviewed'),
      within: 'SVC-COMPLAINT.object',
      otherwise: 'rest',
    },
    OBJECTED: { words: say('待州市复核', 'To be reviewed by the prefecture'), within: 'SVC-COMPLAINT.review' },
    CLOSED: { words: say('已办结', 'Closed'), end: 'done' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    answer: { words: say('答复', 'Answer'), from: 'RECEIVED', by: 'bureau', to: 'ANSWERED', form: 'answer', notWhoDid: ['open'] },
    object: {
      words: say('请州市复核', 'Have it reviewed'),
      from: 'ANSWERED',
      by: 'citizen',
      to: 'OBJECTED',
      form: 'objection',
      anytime: true,
    },
    rest: { words: say('没有请复核，办结', 'Closed: no review was asked for'), from: 'ANSWERED', by: 'machine', to: 'CLOSED' },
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
