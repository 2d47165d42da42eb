/** `#contract/duties`, with the exports that it had in release 148b933. */
export * from '#contract/party-life/duties'
export { getRule, Rule as RuleView } from '#contract/directory/provisions'
