/** Bank statements 银行流水: matching transfers to members, and booking them as dues. Amounts are integer 分. Part of payments.ts. */
import { z } from 'zod'
import { clerkErrors, ledgerAccess, ledgerPath } from '../membership/ledgerAccess.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Month, Sentence, text } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const statementLineStates = vocabulary({
  MATCHED: { zh: '已匹配', en: 'Matched' },
  TO_CONFIRM: { zh: '待确认', en: 'To confirm' },
  UNMATCHED: { zh: '未匹配', en: 'Not matched' },
  BOOKED: { zh: '已入账', en: 'Already booked' },
})

const StatementMatch = z.object({ memberId: Id, until: Month })

/** Tells equal transfers of one day apart. Send it back with the booking, so that later files are compared with it. */
const TransferIdentity = z.object({
  time: z
    .string()
    .regex(/^\d\d:\d\d(:\d\d)?$/)
    .optional(),
  referenceHash: z
    .string()
    .regex(/^[\da-f]{16}$/)
    .optional(),
})
const TransferFen = z.int().min(1).max(1_000_000_000)

export const StatementLine = z.object({
  /** The same transfer has the same id in every file. */
  id: Id,
  ...TransferIdentity.shape,
  /** Empty for a text file. */
  sheet: z.string(),
  /** Row number in the file. */
  line: z.int(),
  on: Day,
  payer: z.string(),
  memo: z.string(),
  fen: z.int(),
  state: z.enum(statementLineStates),
  /** The members whose dues up to `until` equal the amount. */
  matches: z.array(StatementMatch),
  why: Sentence.nullable(),
})

export const maxStatementLines = 2000

export const matchStatement = operation({
  id: 'payments.matchStatement',
  method: 'POST',
  path: `${ledgerPath}/statement`,
  slow: true,
  summary: { zh: '读取银行流水并匹配党员（不入账）', en: 'Read a bank statement and match it to members, without booking' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  bodyType: 'bytes',
  bodyLimit: 5 * 1024 * 1024,
  returns: z.object({
    lines: z.array(StatementLine),
    /** The number of outgoing payments, which are left out. */
    debits: z.int(),
    /** Incoming rows that are left out or could not be read. */
    skipped: z.array(
      z.object({
        sheet: z.string(),
        line: z.int(),
        text: z.string(),
        why: Sentence,
        /** The readable values of a row that can be corrected. */
        draft: z.object({ on: Day.optional(), payer: z.string(), fen: z.int().optional() }).optional(),
      }),
    ),
    /** The other unused sheets, columns and rows, and balances or totals that do not add up. */
    notices: z.array(z.object({ sheet: z.string(), isWarning: z.boolean(), message: Sentence })),
  }),
  fails: clerkErrors,
})

export const correctStatement = operation({
  id: 'payments.correctStatement',
  method: 'POST',
  path: `${ledgerPath}/statement/corrections`,
  summary: { zh: '修改银行流水中的行并重新匹配（不入账）', en: 'Match a bank statement again with corrected rows, without booking' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  body: z.strictObject({
    /** The file in Base64. It is sent again because the server does not store it. */
    file: text(7_000_000),
    corrections: z
      .array(z.strictObject({ sheet: text(200), line: z.int().min(1), on: Day, payer: line(100), fen: TransferFen }))
      .max(maxStatementLines),
  }),
  bodyLimit: 8 * 1024 * 1024,
  returns: matchStatement.returns,
  fails: clerkErrors,
})

export const bookStatement = operation({
  id: 'payments.bookStatement',
  method: 'PUT',
  path: `${ledgerPath}/statement`,
  summary: { zh: '按银行流水登记党费', en: 'Book the confirmed lines of a bank statement' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  body: z.strictObject({
    items: z
      .array(z.strictObject({ id: Id, on: Day, fen: TransferFen, ...StatementMatch.shape, ...TransferIdentity.shape }))
      .min(1, '请选择要入账的流水 / select the lines to book')
      .max(200, '每次最多入账 200 笔 / book at most 200 lines at once'),
    /** The reason for accepting payments later than the rule allows. */
    reason: line(200).optional(),
  }),
  returns: z.object({ booked: z.array(Id), passedOver: z.array(z.object({ id: Id, why: Sentence })) }),
  fails: clerkErrors,
})
