/** A member's own dues (党费) and their online payment. Amounts are integer 分. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Done, idParams, line, Month, Sentence } from '../schemas.ts'
import { Amount, DuesAccount, DuesPublication } from './duesSchemas.ts'

export const getMyDues = operation({
  id: 'dues.getMyDues',
  method: 'GET',
  path: '/me/dues',
  summary: { zh: '查询本人党费标准、交纳情况和收据', en: 'Get my dues calculation, payments and receipts' },
  access: { self: true },
  returns: z.object({
    /** Null if the caller is not a member. */
    account: DuesAccount.nullable(),
    /** The fee clerks, who can also see the income base. */
    clerks: z.array(z.string()),
    day: z.int().nullable(),
    providers: z.array(z.object({ code: z.string(), words: Sentence })),
    publications: z.array(DuesPublication),
  }),
})

export const getMyReceipt = operation({
  id: 'dues.getMyReceipt',
  method: 'GET',
  path: '/me/dues/receipts/:entryId',
  summary: { zh: '下载本人党费收据（PDF）', en: 'Download my dues receipt (PDF)' },
  access: { self: true },
  params: idParams('entryId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const putMyOrder = operation({
  id: 'dues.putMyOrder',
  method: 'PUT',
  path: '/me/dues/orders/:orderId',
  summary: { zh: '创建党费网上交纳订单', en: 'Create an order to pay my dues online' },
  access: { self: true },
  params: idParams('orderId'),
  body: z.strictObject({ provider: line(40), until: Month, fen: Amount }),
  /** `payAt` is the provider's payment page. */
  returns: z.object({ payAt: z.string() }),
  fails: ['NOT_FOUND', 'NO_PROVIDER', 'NOT_THE_AMOUNT', 'PAID_LATE', 'TOO_FAR_AHEAD', 'KIND_NOT_APPLICABLE', 'ID_TAKEN'],
})

export const tellPaid = operation({
  id: 'dues.tellPaid',
  method: 'POST',
  path: '/dues/providers/:code/notices',
  summary: {
    zh: '接收支付机构的支付结果通知（带签名，可重发）',
    en: "Receive a provider's payment callback (signed, idempotent)",
  },
  access: { public: true },
  params: z.strictObject({ code: line(40) }),
  body: z.strictObject({ message: line(4000), signature: line(1000) }),
  returns: Done,
  fails: ['NOT_FOUND', 'NOT_SIGNED', 'NOT_THE_AMOUNT', 'ID_TAKEN'],
})

export const payForTest = operation({
  id: 'dues.payForTest',
  method: 'POST',
  path: '/me/dues/orders/:orderId/test-payment',
  summary: { zh: '模拟支付（仅限演示环境，不扣款）', en: 'Simulate a payment without charging money (demo only)' },
  access: { self: true },
  params: idParams('orderId'),
  /** The callback that the test provider sent to `tellPaid`. */
  returns: z.object({ message: z.string(), signature: z.string() }),
  fails: ['NOT_FOUND'],
})
