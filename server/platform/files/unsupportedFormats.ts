/** Formats that phones, scanners and offices produce but the platform cannot read, each with the way to a format that it can. */
import { DomainError } from '../runtime/errors.ts'

/** Each signature is matched against the file's first bytes, read as Latin-1. */
const formats = [
  {
    // HEIC and AVIF use the container of MP4.
    signature: /^.{4}ftyp(?:hei[cxms]|hev[cx]|mif1|msf1|avi[fs])/s,
    zh: '暂不支持 HEIC 格式，请转为 JPG 后上传（可通过微信发送至“文件传输助手”后保存）。苹果手机可在“设置—相机—格式”中选择“兼容性最佳”，安卓手机可在相机设置中关闭 HEIF 格式。',
    en: 'HEIC photos are not supported. Convert to JPG and upload again. On iPhone, select “Most Compatible” in Settings › Camera › Formats; on Android, turn off HEIF in the camera’s settings.',
  },
  {
    // oxlint-disable-next-line no-control-regex -- a binary signature
    signature: /^(?:II[*+]\0|MM\0[*+])/,
    zh: '暂不支持 TIFF 和 RAW（DNG）格式。请在扫描软件中另存为 JPG，多页文件可另存为 PDF；RAW 照片请导出为 JPG。',
    en: 'TIFF and RAW (DNG) are not supported. In the scanning program, save as JPG, or several pages as PDF. Export a RAW photo as JPG.',
  },
  {
    // oxlint-disable-next-line no-control-regex -- a binary signature
    signature: /^BM.{4}\0{4}/s,
    zh: '暂不支持 BMP 格式，请在扫描软件或“画图”中另存为 JPG 后上传。',
    en: 'BMP is not supported. Save it as JPG in the scanning program or in Paint.',
  },
  {
    signature: /^#!(?:AMR|SILK)|^.#!SILK/s,
    zh: '暂不支持 AMR 和 SILK 录音。请转为 MP3 后上传，或在录音机设置中选择 M4A、MP3 格式。',
    en: 'AMR and SILK recordings are not supported. Convert to MP3, or select M4A or MP3 in the recorder’s settings.',
  },
]

const ofd = {
  zh: '暂不支持 OFD 格式。请用 OFD 阅读器导出为 PDF 后上传；电子发票可直接下载 PDF 版。',
  en: 'OFD is not supported. Export it as PDF from an OFD reader, or download the PDF version of an invoice.',
}

/** @throws DomainError FILE_TYPE_REFUSED with the remedy, if the file has one of these formats */
export function refuseUnsupportedFormat(bytes: Buffer): void {
  const head = bytes.toString('latin1', 0, 12)
  // A zip file lists its entries at its end.
  const isOfd = head.startsWith('PK') && bytes.subarray(-256 * 1024).includes('OFD.xml')
  const format = isOfd ? ofd : formats.find(({ signature }) => signature.test(head))
  if (format !== undefined) throw new DomainError('FILE_TYPE_REFUSED', { status: 415, sentence: { zh: format.zh, en: format.en } })
}
