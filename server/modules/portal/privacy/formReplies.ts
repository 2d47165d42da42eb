import { type CellValue, type Context, defineSingleHook, type RawBuilder, type Services } from '#platform'

interface FormReplies {
  /** Lists the ids of the replies that an account sent in its own name. A reply and its approval share one id. */
  listIds(ctx: Context, accountId: string): Promise<string[]>
  /** SQL: a reply with this id exists. */
  existsSql(id: RawBuilder<unknown>): RawBuilder<boolean>
  /** Returns one row for each answer: the date, the form's title, the label and the answer. */
  listRows(ctx: Context, keys: Pick<Services, 'secrets'>, accountId: string): Promise<CellValue[][]>
  listFileIds(ctx: Context, keys: Pick<Services, 'secrets'>, accountId: string): Promise<string[]>
  /** @param replyId erases only this reply */
  erase(ctx: Context, keys: Pick<Services, 'secrets'>, accountId: string, replyId?: string): Promise<void>
}

/** Exports and erases a person's form replies. The forms module implements it. */
export const formRepliesHook = defineSingleHook<FormReplies>('privacy.formReplies')
