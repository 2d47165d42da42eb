/** What a change did to one other record. */
type Values = Readonly<Record<string, unknown>>

export interface Consequence {
  id: string
  /** The subject whose change caused it, or the document that changed a node. */
  causeId: string
  kind: string
  /** The key of the affected record. */
  record: Values
  before: Values
  after: Values
}
