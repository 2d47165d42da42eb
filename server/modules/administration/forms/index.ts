import { operationsOf } from '#contract'
import * as contract from '#contract/administration/forms'
import { DomainError, handle, type Module } from '#platform'

export const forms: Module = {
  name: 'forms',
  tables: [],
  handlers: () => operationsOf([contract]).map((operation) => handle(operation, () => Promise.reject(new DomainError('NOT_FOUND')))),
}
