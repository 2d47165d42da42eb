/** `#contract/duties`, with the exports that it had in release 0.1.0. */
export * from '#contract/party-life/duties'
export { getRule, Rule as RuleView } from '#contract/directory/provisions'
