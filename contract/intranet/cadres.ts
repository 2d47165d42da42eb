/** 干部: a person's file as dated facts, units and their positions, and who looked. Intranet only. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { factKinds, levels, openingKinds, parts, purposes, sexes, unitKinds } from './personnel.ts'
import { Field } from '../core/procedures.ts'
import { AreaCode, Day, Done, Id, idParams, line, Moment, page, PageQuery, Version } from '../schemas.ts'

const own = ['own'] as const
const both = { PERSONNEL_OFFICER: own, PERSONNEL_HEAD: own }

/** A file is kept by the committee that manages the person, and read by nobody above it. */
export const reading = { may: 'read:personnel', within: 'organisationId', expect: both } as const
export const keeping = { may: 'keep:personnel', within: 'organisationId', expect: both } as const
export const deciding = { may: 'decide:personnel', within: 'organisationId', expect: { PERSONNEL_HEAD: own } } as const

const office = '/organisations/:organisationId'
export const ofCadre = { path: `${office}/cadres/:cadreId`, params: idParams('organisationId', 'cadreId') }
export const ForPurpose = z.strictObject({ purpose: z.enum(purposes, '请选择查阅事由 / say why the file is opened') })

const Answers = z.record(z.string(), z.unknown())

/** `until` is the last day. `unitId` and `positionId`: where an office or a registration is; `kinId`: the file of a relative who has one. */
export const CadreFact = z.object({
  id: Id,
  cadreId: Id,
  kind: z.enum(factKinds),
  from: Day,
  until: Day.nullable(),
  answers: Answers,
  unitId: Id.nullable(),
  positionId: Id.nullable(),
  kinId: Id.nullable(),
  byName: z.string(),
  version: Version,
})

export const Cadre = z.object({ id: Id, name: z.string(), sex: z.enum(sexes), memberId: Id.nullable(), version: Version })

const Opening = z.object({
  id: Id,
  cadreId: Id,
  name: z.string(),
  byName: z.string(),
  kind: z.enum(openingKinds),
  reason: z.string(),
  at: Moment,
  until: Moment,
  /** Of an emergency: the head who has taken note of it. */
  notedBy: z.string().nullable(),
})

export const CadreFile = Cadre.extend({
  facts: z.array(CadreFact),
  /** Parts, and fields as `KIND.question`, that this purpose does not open. */
  closed: z.array(z.enum(parts)),
  closedFields: z.array(z.string()),
  /** While the sealed part is open to the reader. */
  opening: z.object({ id: Id, until: Moment }).nullable(),
  /** Who reads, when, and the number of this look: it stands across screen and paper. */
  watermark: z.string(),
})

export const getFactForms = operation({
  id: 'cadres.getFactForms',
  method: 'GET',
  path: `${office}/fact-forms`,
  summary: { zh: '干部信息各项的表', en: 'The form of each kind of fact' },
  access: reading,
  params: idParams('organisationId'),
  returns: z.record(z.string(), z.record(z.string(), Field)),
})

export const putCadre = operation({
  id: 'cadres.putCadre',
  method: 'PUT',
  ...ofCadre,
  summary: { zh: '建立干部档案，或更正姓名、性别', en: 'Open a file, or correct name and sex' },
  access: keeping,
  body: z.strictObject({ name: line(50), sex: z.enum(sexes), memberId: Id.nullable().default(null), version: Version.optional() }),
  returns: Cadre,
  fails: ['ID_TAKEN', 'STALE_VERSION', 'OWN_FILE', 'HAS_FILE', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const getCadre = operation({
  id: 'cadres.getCadre',
  method: 'GET',
  ...ofCadre,
  summary: { zh: '查阅干部档案', en: 'Read a person’s file' },
  access: reading,
  query: ForPurpose,
  returns: CadreFile,
  fails: ['OWN_FILE'],
})

const ofFact = { path: `${ofCadre.path}/facts/:factId`, params: idParams('organisationId', 'cadreId', 'factId') }

export const putFact = operation({
  id: 'cadres.putFact',
  method: 'PUT',
  ...ofFact,
  summary: { zh: '记入或更正一项干部信息', en: 'Write down or correct a fact' },
  access: keeping,
  body: z.strictObject({
    kind: z.enum(factKinds),
    from: Day,
    until: Day.nullable().default(null),
    answers: Answers,
    unitId: Id.nullable().default(null),
    positionId: Id.nullable().default(null),
    kinId: Id.nullable().default(null),
    version: Version.optional(),
  }),
  returns: z.object({ id: Id, version: Version }),
  fails: ['ID_TAKEN', 'STALE_VERSION', 'OWN_FILE', 'HAS_FILE', 'SEALED', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const strikeFact = operation({
  id: 'cadres.strikeFact',
  method: 'DELETE',
  ...ofFact,
  summary: { zh: '划去记错的一项；原文留存', en: 'Strike out a fact that was wrong; its wording is kept' },
  access: keeping,
  returns: Done,
  fails: ['OWN_FILE', 'SEALED', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

const unit = {
  name: line(60),
  kind: z.enum(unitKinds),
  /** That of its head. */
  level: z.enum(levels),
  /** 编制. */
  establishment: z.int().min(0).max(100_000),
  /** The area it governs, where it is a government or committee of one. */
  areaCode: AreaCode.nullable(),
}

const position = {
  name: line(60),
  level: z.enum(levels),
  /** 职数. */
  places: z.int().min(1).max(1000),
  reportsTo: Id.nullable(),
  /** One of those who lead the unit. */
  leads: z.boolean(),
  /** Organisation, personnel, discipline, supervision, audit or finance. */
  guarded: z.boolean(),
}

export const Position = z.object({ id: Id, unitId: Id, ...position, abolishedOn: Day.nullable(), version: Version })
export const Unit = z.object({ id: Id, ...unit, version: Version }).meta({ id: 'CadreUnit' })

export const listUnits = operation({
  id: 'cadres.listUnits',
  method: 'GET',
  path: `${office}/units`,
  summary: { zh: '管理的单位和职位', en: 'The units of an office, and their positions' },
  access: reading,
  params: idParams('organisationId'),
  returns: z.object({ units: z.array(Unit), positions: z.array(Position) }),
})

export const putUnit = operation({
  id: 'cadres.putUnit',
  method: 'PUT',
  path: `${office}/units/:unitId`,
  summary: { zh: '登记或修改单位和编制', en: 'Write down or change a unit and its establishment' },
  access: keeping,
  params: idParams('organisationId', 'unitId'),
  body: z.strictObject({ ...unit, version: Version.optional() }),
  returns: Done,
  fails: ['ID_TAKEN', 'STALE_VERSION', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const putPosition = operation({
  id: 'cadres.putPosition',
  method: 'PUT',
  path: `${office}/units/:unitId/positions/:positionId`,
  summary: { zh: '登记或修改职位和职数', en: 'Write down or change a position and its places' },
  access: keeping,
  params: idParams('organisationId', 'unitId', 'positionId'),
  body: z.strictObject({ ...position, version: Version.optional() }),
  returns: Done,
  fails: ['ID_TAKEN', 'STALE_VERSION', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const openSealed = operation({
  id: 'cadres.openSealed',
  method: 'PUT',
  path: `${ofCadre.path}/openings/:openingId`,
  summary: { zh: '开启档案的密封部分', en: 'Open the sealed part of a file' },
  access: { ...keeping, fresh: true },
  params: idParams('organisationId', 'cadreId', 'openingId'),
  body: z.strictObject({ kind: z.enum(openingKinds), reason: line(200) }),
  returns: Done,
  fails: ['AGREEMENT_NEEDED', 'OWN_FILE', 'ID_TAKEN', 'NOT_NOTED'],
})

export const endOpening = operation({
  id: 'cadres.endOpening',
  method: 'POST',
  path: `${office}/openings/:openingId/end`,
  summary: { zh: '重新密封；负责人同时确认已知悉', en: 'Seal it again; a head also takes note of it' },
  access: keeping,
  params: idParams('organisationId', 'openingId'),
  body: z.strictObject({}),
  returns: Done,
})

export const listOpenings = operation({
  id: 'cadres.listOpenings',
  method: 'GET',
  path: `${office}/openings`,
  summary: { zh: '密封部分的开启记录', en: 'When sealed parts were opened' },
  access: deciding,
  params: idParams('organisationId'),
  query: PageQuery,
  returns: page(Opening),
})

export const listFileLooks = operation({
  id: 'cadres.listFileLooks',
  method: 'GET',
  path: `${office}/looks`,
  summary: { zh: '谁查阅、导出过哪份档案', en: 'Who read or exported which file' },
  access: deciding,
  params: idParams('organisationId'),
  /** `q`: a name of either, or the number in a watermark. */
  query: PageQuery.extend({ q: z.string().trim().max(50).optional(), exports: z.literal('yes').optional() }),
  returns: page(
    z.object({
      id: Id,
      at: Moment,
      byName: z.string(),
      /** Null: a list of many. */
      name: z.string().nullable(),
      purpose: z.enum(purposes),
      parts: z.array(z.enum(parts)),
      /** What was taken away; null when it was only read. */
      paper: z.string().nullable(),
      mark: z.string(),
    }),
  ),
})

export const apiTag = { name: 'cadres', description: '干部档案 / Personnel files' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'cadres.file.saved': { zh: '建立或更正干部档案', en: 'Open or correct a file' },
  'cadres.fact.saved': { zh: '记入或更正干部信息', en: 'Write down or correct a fact in a file' },
  'cadres.fact.struck': { zh: '划去一项干部信息', en: 'Strike out a fact in a file' },
  'cadres.establishment.saved': { zh: '登记或修改单位、职位', en: 'Write down or change a unit or a position' },
  'cadres.paper.saved': { zh: '记入或更正档案材料', en: 'Enter or correct a paper of an archive' },
  'cadres.paper.struck': { zh: '撤出一份档案材料', en: 'Take a paper out of an archive' },
  'cadres.scan.saved': { zh: '上传一页档案扫描件', en: 'Upload a scanned page of an archive' },
  'cadres.age.decided': { zh: '认定出生、参加工作或入党时间', en: 'Decide a day on which papers differ' },
  'cadres.paper.exported': { zh: '导出干部材料', en: 'Export a paper made of files' },
  'cadres.sealed.opened': { zh: '经两人同意开启密封部分', en: 'Open a sealed part, as two have agreed' },
  'cadres.sealed.broken': { zh: '紧急开启密封部分', en: 'Open a sealed part in an emergency' },
  'cadres.sealed.closed': { zh: '重新密封', en: 'Seal a part again' },
}
