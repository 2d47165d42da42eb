/**
 * Civil servants (公务员): grades, the yearly assessment and statistics. Has no tables; its data are facts in the files of `cadres`.
 * Intranet only.
 */
import { caseStepsHook, choicesHook } from '#modules/core/cases'
import * as contract from '#contract/intranet/servants'
import { handlePaper } from '#modules/portal/papers'
import { handle, type Module } from '#platform'
import { judgedBy, judges } from './decide.ts'
import { figuresBook, figuresOn } from './figures.ts'
import { findPeople, findUnits, list, tasks } from './list.ts'
import { registrationPaper } from './documents.ts'
import { seed } from './demo/seed.ts'
import { getSheet, judgeSheet } from './yearly.ts'

export const servants: Module = {
  name: 'servants',
  tables: [],
  handlers: (services) => [
    handle(contract.listServants, (ctx, { node, query }) => list(ctx, node, query.unitId)),
    handlePaper(contract.getRegistrationPaper, (ctx, { node, params }) => registrationPaper(ctx, services, node, params.cadreId)),
    handle(contract.getYearlySheet, (ctx, { node, params }) => getSheet(ctx, node, params.unitId, params.year)),
    handle(contract.getServantFigures, (ctx, { node, query }) => figuresOn(ctx, node, query.on)),
    handlePaper(contract.getServantFiguresBook, (ctx, { node, query }) => figuresBook(ctx, node, query.on)),
  ],
  tasks,
  hooks: [
    choicesHook.implement('servants.people', findPeople),
    choicesHook.implement('servants.units', findUnits),
    ...Object.entries(judges).map(([code, judge]) => caseStepsHook.implement(code, judgedBy(judge))),
    // Not offered in the generic form, because only the assessment page can fill in the sheet.
    caseStepsHook.implement('yearly-assessment', { ...judgedBy(judgeSheet), isOffered: () => Promise.resolve(false) }),
  ],
  seed,
}
