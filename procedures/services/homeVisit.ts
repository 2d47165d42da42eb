/**
 * Home visit (上门办理). A resident who cannot travel, or a relative, asks the village agent to visit. It needs no mandate or identity
 * number.
 */
import { procedure, say } from '../engine/procedure.ts'
import { reasonForm } from './application.ts'

export const homeVisit = procedure({
  code: 'home-visit',
  version: 1,
  words: say('预约上门服务', 'Book a home visit'),
  about: say(
    '为年老、患病或行动不便的群众免费上门收取材料、送达结果。家属可代为预约。',
    'Free document collection and delivery for older, ill or housebound residents. Relatives can book for them.',
  ),
  basis: 'HOME-VISIT',
  sides: { citizen: 'applicant', agent: { matter: 'ANY', level: 'VILLAGE' } },
  forms: {
    ask: {
      who: {
        words: say('上门找谁？', 'Who is the visit for?'),
        short: say('服务对象', 'Resident'),
        type: 'text',
        listed: true,
        why: say('仅需填写姓名。', 'Name only.'),
      },
      house: {
        words: say('住在哪里？', 'Where do they live?'),
        short: say('上门地址', 'Address'),
        type: 'text',
        listed: true,
        why: say('请填写村组和门牌号，仅用于上门服务。', 'Hamlet and house number, used only for this visit.'),
      },
      what: {
        words: say('要办什么事？', 'What is it about?'),
        short: say('办理事项', 'Service needed'),
        type: 'text',
        why: say('便于代办员准备表单。', 'Helps the agent bring the right forms.'),
      },
      phone: {
        words: say('去之前打哪个电话？', 'Which number should we call first?'),
        short: say('联系电话', 'Phone'),
        type: 'text',
        telephone: true,
        optional: true,
        why: say('用于上门前联系。', 'Used to call ahead.'),
      },
    },
    note: {
      note: {
        words: say('办了什么？预约人可见', 'What was done? Visible to the requester'),
        short: say('办理情况', 'Visit notes'),
        type: 'text',
      },
    },
    reason: reasonForm,
  },
  voiding: 'all',
  opens: { by: 'citizen', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: say('待上门', 'Awaiting visit'), within: 'HOME-VISIT.come' },
    VISITED: { words: say('已上门', 'Visited'), end: 'done' },
    DECLINED: { words: say('无法上门', 'Declined'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已取消', 'Cancelled'), end: 'withdrawn' },
  },
  steps: {
    visit: { words: say('登记上门情况', 'Record visit'), from: 'ASKED', by: 'agent', to: 'VISITED', form: 'note' },
    decline: { words: say('驳回预约', 'Decline'), from: 'ASKED', by: 'agent', to: 'DECLINED', form: 'reason', anytime: true },
    withdraw: { words: say('取消预约', 'Cancel booking'), from: 'ASKED', by: 'citizen', to: 'WITHDRAWN', anytime: true, onSideEnd: true },
  },
  whole: [],
})
