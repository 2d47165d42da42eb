/** Cadre files (干部人事档案): search, archived documents, the three ages (年龄, 工龄, 党龄) and the 干部任免审批表. Intranet only. */
import { z } from 'zod'
import { Cadre, deciding, ForPurpose, keeping, ofCadre, reading } from './cadres.ts'
import { operation } from '../operation.ts'
import { uploadLimits } from '../portal/files.ts'
import { factKinds, levels } from './personnel.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Month, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

/** The ten classes of archived documents; classes 4 and 9 are split into sub-classes. Source: CADRE-FILE-10. */
export const paperClasses = vocabulary({
  C1: { zh: '一 履历', en: '1 Career history' },
  C2: { zh: '二 自传和思想', en: '2 Autobiography and thought' },
  C3: { zh: '三 考核鉴定', en: '3 Assessments' },
  C4_1: { zh: '四-1 学历学位', en: '4-1 Education and degrees' },
  C4_2: { zh: '四-2 专业技术职务', en: '4-2 Professional titles' },
  C4_3: { zh: '四-3 科研学术', en: '4-3 Research' },
  C4_4: { zh: '四-4 培训', en: '4-4 Training' },
  C5: { zh: '五 政审、审计和审核', en: '5 Vetting and audits' },
  C6: { zh: '六 党、团', en: '6 Party and league' },
  C7: { zh: '七 表彰奖励', en: '7 Rewards' },
  C8: { zh: '八 违规违纪违法处理处分', en: '8 Sanctions' },
  C9_1: { zh: '九-1 工资', en: '9-1 Pay' },
  C9_2: { zh: '九-2 任免', en: '9-2 Appointments' },
  C9_3: { zh: '九-3 出国（境）', en: '9-3 Travel abroad' },
  C9_4: { zh: '九-4 会议代表', en: '9-4 Congress delegates' },
  C10: { zh: '十 其他', en: '10 Other' },
})

/** The three ages (三龄), keyed by the date field that documents must prove. 党龄 counts from full membership, not from `joinedOn`. */
export const ages = vocabulary({
  bornOn: { zh: '年龄', en: 'Age' },
  workingSince: { zh: '工龄', en: 'Length of service' },
  joinedOn: { zh: '党龄', en: 'Length of membership' },
})

export const ageStates = vocabulary({
  PROVED: { zh: '有证明材料', en: 'Documented' },
  UNPROVED: { zh: '暂无材料', en: 'No documents' },
  CONFLICT: { zh: '记载不一致', en: 'Records conflict' },
  DECIDED: { zh: '已认定', en: 'Determined' },
})

export const formFormats = vocabulary({
  docx: { zh: 'Word 文档', en: 'Word' },
  xlsx: { zh: 'Excel 表', en: 'Excel' },
  pdf: { zh: 'PDF 文件', en: 'PDF' },
  lrmx: { zh: '.lrmx 文件', en: '.lrmx' },
})

const picture = { bodyType: 'bytes', bodyLimit: uploadLimits.pictureMegabytes * 1024 * 1024 } as const

export const listCadres = operation({
  id: 'cadres.listCadres',
  method: 'GET',
  path: '/organisations/:organisationId/cadres',
  summary: { zh: '查询干部名册（按姓名拼音排序）', en: "List an office's cadre files, sorted by pinyin" },
  access: reading,
  params: idParams('organisationId'),
  /** `q` matches a name, its pinyin or initials, or part of a school or of the title of a current office. */
  query: PageQuery.extend({ ...ForPurpose.shape, q: text(40).default(''), unitId: Id.optional(), level: z.enum(levels).optional() }),
  returns: page(Cadre.extend({ holds: z.array(z.string()), level: z.enum(levels).nullable() })).extend({ watermark: z.string() }),
})

export const openFromRoster = operation({
  id: 'cadres.openFromRoster',
  method: 'PUT',
  path: `${ofCadre.path}/from-roster`,
  summary: { zh: '从党员名册建立档案', en: 'Create a cadre file from the member roster' },
  access: keeping,
  params: ofCadre.params,
  body: z.strictObject({ memberId: Id }),
  returns: Cadre,
  fails: ['HAS_FILE', 'OWN_FILE', 'ID_TAKEN', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const importLrmx = operation({
  id: 'cadres.importLrmx',
  method: 'PUT',
  path: `${ofCadre.path}/lrmx`,
  summary: { zh: '从 .lrmx 任免审批表建立档案，可先预览', en: 'Create a cadre file from an .lrmx form, with an optional dry run' },
  access: keeping,
  params: ofCadre.params,
  query: z.strictObject({ trial: z.literal('yes').optional() }),
  bodyType: 'bytes',
  bodyLimit: 8 * 1024 * 1024,
  returns: z.object({
    name: z.string(),
    facts: z.array(
      z.object({
        kind: z.enum(factKinds),
        from: Day,
        until: Day.nullable(),
        answers: z.record(z.string(), z.unknown()),
        unitId: Id.nullable(),
        positionId: Id.nullable(),
      }),
    ),
    /** The assumptions made and the data not imported. */
    notes: z.array(Sentence),
  }),
  fails: ['LRMX_UNREADABLE', 'FILE_NOT_READABLE', 'HAS_FILE', 'OWN_FILE', 'ID_TAKEN', 'TOO_LARGE', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

/** Limits of one upload of forms. */
export const formUploadLimits = { bytes: 200 * 1024 * 1024, files: 3000 } as const

export const uploadForms = operation({
  id: 'cadres.uploadForms',
  method: 'PUT',
  path: '/organisations/:organisationId/form-imports/:importId',
  slow: true,
  summary: {
    zh: '批量上传 .lrmx 任免审批表（压缩包），生成导入预览',
    en: 'Upload a zip of .lrmx forms, or one form, and start the preview of an import',
  },
  access: keeping,
  params: idParams('organisationId', 'importId'),
  query: z.strictObject({ name: line(200) }),
  bodyType: 'bytes',
  bodyLimit: formUploadLimits.bytes,
  /** The import goes on with `imports.listRows` and `imports.commit`. */
  returns: Done,
  fails: ['TOO_LARGE', 'QUOTA_FULL', 'ID_TAKEN'],
})

export const getApprovalForm = operation({
  id: 'cadres.getApprovalForm',
  method: 'GET',
  path: `${ofCadre.path}/approval-form`,
  summary: { zh: '生成干部任免审批表', en: 'Generate the appointment and removal form' },
  access: reading,
  params: ofCadre.params,
  query: ForPurpose.extend({ format: z.enum(formFormats) }),
  returns: z.unknown(),
  fails: ['OWN_FILE', 'NOT_FOR_PURPOSE', 'FORM_TOO_FULL'],
})

export const putPortrait = operation({
  id: 'cadres.putPortrait',
  method: 'PUT',
  path: `${ofCadre.path}/portrait`,
  summary: { zh: '上传任免审批表用的照片', en: 'Upload the photo for the appointment and removal form' },
  access: keeping,
  params: ofCadre.params,
  ...picture,
  returns: Done,
  fails: ['OWN_FILE', 'FILE_NOT_READABLE', 'TOO_LARGE'],
})

const DayOrMonth = z.union([Day, Month], '日期格式为 1975-03-12 或 1975-03 / enter a date such as 1975-03-12 or 1975-03')

const documentFields = {
  class: z.enum(paperClasses),
  title: line(100),
  formedOn: Day,
  pages: z.int().min(1).max(5000),
  isCopy: z.boolean(),
  /** The body that supplied the document. */
  source: text(60),
  /** The fact that it proves. */
  factId: Id.nullable(),
  /** The start dates of the three ages as this document states them. */
  states: z.partialRecord(z.enum(ages), DayOrMonth),
}

export const Paper = z.object({ id: Id, ...documentFields, scanned: z.int(), firstUnscanned: z.int().nullable(), version: Version })

export const getArchive = operation({
  id: 'cadres.getArchive',
  method: 'GET',
  path: `${ofCadre.path}/archive`,
  summary: { zh: '查询档案目录、缺少的材料和“三龄”', en: "Get an archive's catalogue, missing documents and three ages" },
  access: reading,
  params: ofCadre.params,
  query: ForPurpose,
  returns: z.object({
    /** Sorted by class, then by document date. */
    papers: z.array(Paper),
    missing: z.array(z.object({ class: z.enum(paperClasses), title: z.string(), factId: Id.nullable(), on: Day })),
    ages: z.array(
      z.object({
        age: z.enum(ages),
        years: z.int().nullable(),
        state: z.enum(ageStates),
        proposed: z.string().nullable(),
        sum: Sentence,
        ruling: z.object({ day: Day, reason: z.string(), byName: z.string(), on: Day }).nullable(),
      }),
    ),
    /** A JPEG in base 64. */
    portrait: z.string().nullable(),
    watermark: z.string(),
  }),
  fails: ['OWN_FILE', 'NOT_FOR_PURPOSE'],
})

export const getArchiveCatalogue = operation({
  id: 'cadres.getArchiveCatalogue',
  method: 'GET',
  path: `${ofCadre.path}/catalogue`,
  summary: { zh: '打印干部人事档案目录', en: 'Print the catalogue of an archive' },
  access: reading,
  params: ofCadre.params,
  query: ForPurpose,
  returns: z.unknown(),
  fails: ['OWN_FILE', 'NOT_FOR_PURPOSE'],
})

const documentRoute = { path: `${ofCadre.path}/papers/:paperId`, params: idParams('organisationId', 'cadreId', 'paperId') }

export const putPaper = operation({
  id: 'cadres.putPaper',
  method: 'PUT',
  ...documentRoute,
  summary: { zh: '登记或更正档案目录中的材料', en: 'Add or correct a document in the archive catalogue' },
  access: keeping,
  body: z.strictObject({ ...documentFields, version: Version.optional() }),
  returns: Done,
  fails: ['OWN_FILE', 'ID_TAKEN', 'STALE_VERSION', 'DECIDED'],
})

export const strikePaper = operation({
  id: 'cadres.strikePaper',
  method: 'DELETE',
  ...documentRoute,
  summary: { zh: '从档案目录撤出材料（记录和扫描件留存）', en: 'Remove a document from the catalogue, keeping its record and scans' },
  access: deciding,
  returns: Done,
  fails: ['OWN_FILE'],
})

const PageNumber = z.coerce.number().int().min(1).max(5000)

export const putScan = operation({
  id: 'cadres.putScan',
  method: 'PUT',
  path: `${documentRoute.path}/scan`,
  summary: { zh: '上传材料的一页扫描件', en: 'Upload a scanned page of a document' },
  access: keeping,
  params: documentRoute.params,
  query: z.strictObject({ page: PageNumber }),
  ...picture,
  returns: Done,
  fails: ['OWN_FILE', 'FILE_NOT_READABLE', 'FILE_TYPE_REFUSED', 'TOO_LARGE'],
})

export const getScan = operation({
  id: 'cadres.getScan',
  method: 'GET',
  path: `${documentRoute.path}/scan`,
  summary: { zh: '查阅材料的一页扫描件', en: 'Read a scanned page of a document' },
  access: reading,
  params: documentRoute.params,
  query: ForPurpose.extend({ page: PageNumber }),
  returns: z.unknown(),
  fails: ['OWN_FILE', 'NOT_FOR_PURPOSE', 'NOT_SCANNED'],
})

export const decideAge = operation({
  id: 'cadres.decideAge',
  method: 'PUT',
  path: `${ofCadre.path}/rulings/:rulingId`,
  summary: {
    zh: '认定记载不一致的出生、参加工作或入党时间',
    en: 'Decide a date of birth, first employment or party entry when documents conflict',
  },
  access: deciding,
  params: idParams('organisationId', 'cadreId', 'rulingId'),
  body: z.strictObject({ age: z.enum(ages), day: Day, reason: line(500) }),
  returns: Done,
  fails: ['OWN_FILE', 'ID_TAKEN', 'NO_CONFLICT'],
})
