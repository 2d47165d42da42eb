/** `#contract/duties`, with the exports that it had in release 148b933. */
export * from '../../party-life/duties.ts'
export { getRule, Rule as RuleView } from '../../directory/provisions.ts'
