/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { choicesHook } from './choiceProviders.ts'
import { caseStepsHook } from './workflow/stepHooks.ts'

/** @deprecated Use `StepHooks`. */
export type { StepHooks as Consequences } from './workflow/stepHooks.ts'
/** @deprecated Use `readCaseDetail`. */
export { readCaseDetail as readWhole } from './caseDetail.ts'
/** @deprecated Use `CaseDetail`. */
export type { CaseDetail as Whole } from './caseDetail.ts'
/** @deprecated Use `choicesHook` in `Module.hooks`. */
export const finders = legacyHookMap(choicesHook)
/** @deprecated Use `caseStepsHook` in `Module.hooks`. */
export const stepHooks = legacyHookMap(caseStepsHook)
/** @deprecated Use `caseStepsHook` in `Module.hooks`. */
export const consequences = legacyHookMap(caseStepsHook)
/** @deprecated Use `createCaseKey`. */
export { createCaseKey as newKey } from './storage/answers.ts'
/** @deprecated Use `encryptAnswers`. */
export { encryptAnswers as sealAnswers } from './storage/answers.ts'
/** @deprecated Use `packEntries`. */
export { packEntries as sealPacked } from './storage/packed.ts'
/** @deprecated Use `applyAutomaticStep`. */
export { applyAutomaticStep as moveByItself } from './workflow/applyStep.ts'
/** @deprecated Use `createCaseWithHistory`. */
export { createCaseWithHistory as openWithPast } from './open.ts'
/** @deprecated Use `listOpenCasesOfCaller`. */
export { listOpenCasesOfCaller as listHeld } from './accountLimits.ts'
/** @deprecated Use `assertBelowCaseLimit`. */
export { assertBelowCaseLimit as refuseTooMany } from './accountLimits.ts'
/** @deprecated Use `readCaseUnrestricted`. */
export { readCaseUnrestricted as readShown } from './caseDetail.ts'
/** @deprecated Use `ChoiceProvider`. */
export type { ChoiceProvider as Finder } from './choiceProviders.ts'
/** @deprecated Use `leadsLocalArea`. */
export { leadsLocalArea as leadsPlace } from './community.ts'
/** @deprecated Use `caseKindSql`. */
export { caseKindSql as itsKind } from './measures.ts'
/** @deprecated Use `findCasesOfPerson`. */
export { findCasesOfPerson as casesOfPerson } from './otherCases.ts'
/** @deprecated Use `grantReadAccess`. */
export { grantReadAccess as letLook } from './workflow/takeStep.ts'
/** @deprecated Use `readOfficeCase`. */
export { readOfficeCase as readAt } from './workflow/takeStep.ts'
/** @deprecated Use `resolveCaseNumber`. */
export { resolveCaseNumber as numberMeant } from './counter.ts'
/** @deprecated Use `accountHasPhone`. */
export { accountHasPhone as holdsPhone } from './counter.ts'
/** @deprecated Use `PastStep`. */
export type { PastStep as Past } from './open.ts'
/** @deprecated Use `getProcedureGuide`. */
export { getProcedureGuide as guide } from './guide.ts'
/** @deprecated Use `createFollowUpCase`. */
export { createFollowUpCase as openFrom } from './open.ts'
/** @deprecated Use `listIdentitySuffixes`. */
export { listIdentitySuffixes as endsInCases } from './personCases.ts'
/** @deprecated Use `loadListedAnswers`. */
export { loadListedAnswers as listedIn } from './list.ts'
/** @deprecated Use `listOwnOpenCaseIds`. */
export { listOwnOpenCaseIds as openCasesOf } from './personCases.ts'
/** @deprecated Use `listMemberCaseAnswers`. */
export { listMemberCaseAnswers as saidOfMembers } from './personCases.ts'
/** @deprecated Use `compareWithImported`. */
export { compareWithImported as alreadyIn } from './storage/bulkImport.ts'
/** @deprecated Use `importClosedCases`. */
export { importClosedCases as bringIn } from './storage/bulkImport.ts'
/** @deprecated Use `ImportedCase`. */
export type { ImportedCase as Closed } from './storage/bulkImport.ts'
/** @deprecated Use `deleteImportedCases`. */
export { deleteImportedCases as takeAway } from './storage/bulkImport.ts'
/** @deprecated Use `listCountingNodes`. */
export { listCountingNodes as countedAt } from './measures.ts'
/** @deprecated Use `countDepartmentCases`. */
export { countDepartmentCases as countHandled } from './measures.ts'
/** @deprecated Use `sumCaseFigures`. */
export { sumCaseFigures as figuresOf } from './measures.ts'
/** @deprecated Use `monthStartSql`. */
export { monthStartSql as monthOf } from './measures.ts'
/** @deprecated Use `isDepartmentOfProcedure`. */
export { isDepartmentOfProcedure as isNamedBy } from './measures.ts'
/** @deprecated Use `listPublicCaseIds`. */
export { listPublicCaseIds as shownTo } from './publicCases.ts'
/** @deprecated Use `applicantReader`. */
export { applicantReader as asApplicant } from './workflow/parties.ts'
/** @deprecated Use `answersMentionName`. */
export { answersMentionName as namesAnybody } from './workflow/parties.ts'
/** @deprecated Use `applyStep`. */
export { applyStep as move } from './workflow/applyStep.ts'
/** @deprecated Use `assertStepAllowed`. */
export { assertStepAllowed as refuse } from './workflow/validateStep.ts'
/** @deprecated Use `assertValidAnswers`. */
export { assertValidAnswers as refuseAmiss } from './workflow/validateStep.ts'
/** @deprecated Use `assertNotOwnCase`. */
export { assertNotOwnCase as refuseOwn } from './workflow/validateStep.ts'
/** @deprecated Use `generateCaseNumber`. */
export { generateCaseNumber as drawNumber } from './numbers.ts'
/** @deprecated Use `decryptAnswers`. */
export { decryptAnswers as openAnswers } from './storage/answers.ts'
/** @deprecated Use `findNearestCommittee`. */
export { findNearestCommittee as committeeOf } from './transferChoices.ts'
/** @deprecated Use `canTransferMembers`. */
export { canTransferMembers as transfersMembers } from './transferChoices.ts'
/** @deprecated Use `serializeCase`. */
export { serializeCase as present } from './serialize.ts'
/** @deprecated Use `redactForReader`. */
export { redactForReader as asReadBy } from './workflow/takeStep.ts'
/** @deprecated Use `revokeReadAccess`. */
export { revokeReadAccess as stopLooking } from './workflow/takeStep.ts'
/** @deprecated Use `performStep`. */
export { performStep as take } from './workflow/takeStep.ts'
/** @deprecated List the procedure in `bookings.ts`; the engine then warns. */
export { warnOfEndedEntries } from './bookings.ts'
