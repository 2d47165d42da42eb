/**
 * Entry point for residents' reports (随手拍): categories, classification, routing and redaction. The functions are pure, so phones can run
 * them offline.
 */
export { aboutPerson, categories, type Category, categoryOf, groups, other, ownerships, timeUnits, type Unit, units } from './catalogue.ts'
export { accuses, blames, forPublic, isAboutPerson, isEmergency, mayBeAboutPerson, propose, withoutNumbers } from './reading.ts'
export { type Book, isBarred, type Route, route, type Term, termOf, usualBook } from './routing.ts'
