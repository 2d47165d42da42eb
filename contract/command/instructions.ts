/** Instructions (督办): an order to a unit with a deadline, about that unit, an incident or a warning. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { AreaCode, Done, Id, idParams, line, Moment, page, PageQuery } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { ActionTarget, actionTargetKinds } from './alarms.ts'
import { DispatchUnit, Incident } from './incidents.ts'
import { commandAccess } from './jurisdictions.ts'

export const instructionStates = vocabulary({
  OPEN: { zh: '待反馈', en: 'Awaiting reply' },
  REPLIED: { zh: '已反馈', en: 'Replied' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const instructionBoxes = vocabulary({
  RECEIVED: { zh: '收到的督办', en: 'Received' },
  SENT: { zh: '发出的督办', en: 'Sent' },
})

export const Instruction = z.object({
  id: Id,
  targetKind: z.enum(actionTargetKinds),
  targetId: Id,
  /** The name of the target when the instruction was sent. */
  subject: z.string(),
  unitName: z.string(),
  /** The sending unit and person. */
  sender: z.string(),
  text: z.string(),
  sentAt: Moment,
  dueAt: Moment,
  state: z.enum(instructionStates),
  reply: z.string().nullable(),
  repliedBy: z.string().nullable(),
  repliedAt: Moment.nullable(),
  mayReply: z.boolean(),
  mayWithdraw: z.boolean(),
})
export type Instruction = z.output<typeof Instruction>

const path = '/command/instructions'
const instructionParams = idParams('instructionId')

export const getActionTarget = operation({
  id: 'incidents.getActionTarget',
  method: 'GET',
  path: '/command/targets/:kind/:id',
  summary: { zh: '查询单位、预警或事件的调度情况', en: 'Get a unit, warning or incident with its instructions and incidents' },
  access: commandAccess,
  params: ActionTarget,
  returns: z.object({
    title: z.string(),
    areaCode: AreaCode,
    /** The units to call or instruct: the unit itself, a warning's owner, or an incident's units and duty offices. */
    units: z.array(DispatchUnit),
    mayDispatch: z.boolean(),
    /** The open incidents of a warning, or of a unit and the area that it oversees. */
    incidents: z.array(Incident),
    /** The 20 newest. */
    instructions: z.array(Instruction),
  }),
  fails: ['NOT_FOUND'],
})

export const listInstructions = listOperation({
  id: 'incidents.listInstructions',
  method: 'GET',
  path,
  summary: { zh: '查询本单位收到或发出的督办', en: 'List the instructions that my unit received or sent' },
  access: commandAccess,
  query: PageQuery.extend({
    box: z.enum(instructionBoxes).optional(),
    state: z.enum(instructionStates).optional(),
    q: line(60).optional(),
  }),
  sorts: ['unitName', 'dueAt', 'sender'],
  returns: page(Instruction),
})

export const putInstruction = operation({
  id: 'incidents.putInstruction',
  method: 'PUT',
  path: `${path}/:instructionId`,
  summary: { zh: '发出督办', en: 'Send an instruction with a deadline' },
  access: commandAccess,
  params: instructionParams,
  body: z.strictObject({ target: ActionTarget, unitId: Id, text: line(1000), dueAt: Moment }),
  returns: Done,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'TOO_MANY_ATTEMPTS'],
})

export const replyToInstruction = operation({
  id: 'incidents.replyToInstruction',
  method: 'PUT',
  path: `${path}/:instructionId/reply`,
  summary: { zh: '反馈督办', en: 'Reply to an instruction' },
  access: commandAccess,
  params: instructionParams,
  body: z.strictObject({ text: line(2000) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const withdrawInstruction = operation({
  id: 'incidents.withdrawInstruction',
  method: 'DELETE',
  path: `${path}/:instructionId`,
  summary: { zh: '撤回督办', en: 'Withdraw an instruction' },
  access: commandAccess,
  params: instructionParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const auditNames = {
  'incidents.instruction.sent': { zh: '发出督办', en: 'Send an instruction' },
  'incidents.instruction.replied': { zh: '反馈督办', en: 'Reply to an instruction' },
  'incidents.instruction.withdrawn': { zh: '撤回督办', en: 'Withdraw an instruction' },
}
