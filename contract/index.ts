/** Every promise of the platform, in one list. A module's contract that is not here does not exist. */
import * as admission from './admission.ts'
import * as agencies from './agencies.ts'
import * as agreements from './agreements.ts'
import * as appraisals from './appraisals.ts'
import * as areas from './areas.ts'
import * as assessments from './assessments.ts'
import * as sessions from './sessions.ts'
import * as attendance from './attendance.ts'
import * as audit from './audit.ts'
import * as ballots from './ballots.ts'
import * as casepapers from './casepapers.ts'
import * as cases from './cases.ts'
import * as catalogue from './catalogue.ts'
import * as past from './past.ts'
import * as national from './national.ts'
import * as statistics from './statistics.ts'
import * as talents from './talents.ts'
import * as exchange from './exchange.ts'
import * as counter from './counter.ts'
import * as certificates from './certificates.ts'
import * as dispatch from './dispatch.ts'
import * as dues from './dues.ts'
import * as duties from './duties.ts'
import * as elections from './elections.ts'
import * as exemptions from './exemptions.ts'
import * as floating from './floating.ts'
import * as files from './files.ts'
import * as georeport from './georeport.ts'
import * as groups from './groups.ts'
import * as hosts from './hosts.ts'
import * as hybrid from './hybrid.ts'
import * as identity from './identity.ts'
import * as life from './life.ts'
import * as maps from './maps.ts'
import * as meetings from './meetings.ts'
import * as members from './members.ts'
import * as notifications from './notifications.ts'
import type { Operation } from './operation.ts'
import * as organisations from './organisations.ts'
import * as overview from './overview.ts'
import * as packages from './packages.ts'
import * as panels from './panels.ts'
import * as papers from './papers.ts'
import * as participations from './participations.ts'
import * as particulars from './particulars.ts'
import * as partners from './partners.ts'
import * as passes from './passes.ts'
import * as plans from './plans.ts'
import * as posts from './posts.ts'
import * as procedures from './procedures.ts'
import * as provisions from './provisions.ts'
import * as ratings from './ratings.ts'
import * as record from './record.ts'
import * as registers from './registers.ts'
import * as reports from './reports.ts'
import * as results from './results.ts'
import * as reviews from './reviews.ts'
import * as rooms from './rooms.ts'
import * as savings from './savings.ts'
import * as services from './services.ts'
import * as shown from './shown.ts'
import * as stations from './stations.ts'
import * as study from './study.ts'
import * as transfers from './transfers.ts'
import * as sync from './sync.ts'
import * as talks from './talks.ts'
import * as facts from './facts.ts'
import * as schemes from './schemes.ts'
import * as tasks from './tasks.ts'
import * as holidays from './holidays.ts'
import * as sms from './sms.ts'
import * as activation from './activation.ts'
import * as postbatches from './postbatches.ts'
import * as directory from './directory.ts'
import * as setup from './setup.ts'
import * as imports from './imports.ts'

/** What each of them exports: operations, and the schemas that `openapi.json` names. */
export const contracts: object[] = [
  identity,
  posts,
  agreements,
  notifications,
  tasks,
  files,
  areas,
  organisations,
  particulars,
  agencies,
  provisions,
  procedures,
  cases,
  casepapers,
  elections,
  counter,
  shown,
  services,
  certificates,
  catalogue,
  past,
  reports,
  dispatch,
  partners,
  georeport,
  registers,
  maps,
  stations,
  rooms,
  members,
  groups,
  admission,
  meetings,
  attendance,
  hybrid,
  record,
  exemptions,
  study,
  transfers,
  reviews,
  ballots,
  talks,
  life,
  duties,
  floating,
  hosts,
  passes,
  participations,
  plans,
  papers,
  national,
  statistics,
  exchange,
  dues,
  assessments,
  panels,
  facts,
  schemes,
  sessions,
  appraisals,
  results,
  sync,
  packages,
  overview,
  ratings,
  savings,
  talents,
  audit,
  holidays,
  sms,
  activation,
  postbatches,
  directory,
  setup,
  imports,
]

function isOperation(value: unknown): value is Operation {
  return typeof value === 'object' && value !== null && 'id' in value && 'method' in value && 'access' in value
}

export const operationsOf = (some: readonly object[]): Operation[] =>
  some.flatMap((contract) => Object.values(contract).filter(isOperation))

/** All operations of the extranet, in the order of the modules. */
export const operations: Operation[] = operationsOf(contracts)
