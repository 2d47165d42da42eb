/** The reasons for which a file is refused, and the notices about one that is accepted. Each says what the editor can do. */
import { maxDurationSeconds } from '#contract/media/library'
import { DomainError, type LocalizedText } from '#platform'
import type { ProgramResult } from './ffmpeg.ts'

const maxHours = maxDurationSeconds / 3600

const reasons = {
  playlist: {
    zh: '这是播放列表，只记录了其他文件或网址。请上传音视频文件本身。',
    en: 'This is a playlist, which only names other files or addresses. Upload the recording itself.',
  },
  truncated: {
    zh: '文件不完整，可能在录制、复制或下载时中断。请重新获取完整文件后上传。',
    en: 'The file is incomplete; its recording, copying or download may have been interrupted. Get the whole file and upload it again.',
  },
  unreadable: {
    zh: '文件已损坏、已加密或不是音视频。请确认能在电脑上播放，或导出为MP4后上传。',
    en: 'The file is damaged, encrypted or not a recording. Check that it plays on a computer, or export it as MP4.',
  },
  tooLong: { zh: `时长超过${maxHours}小时，请分段后上传。`, en: `It is longer than ${maxHours} hours. Split it into parts.` },
  tooLarge: { zh: '画面超过8K，请降低分辨率后上传。', en: 'The picture is larger than 8K. Reduce its resolution.' },
  timedOut: { zh: '转码超时。请稍后重试，或导出为MP4后上传。', en: 'Transcoding took too long. Retry later, or export the file as MP4.' },
  diskFull: {
    zh: '服务器磁盘已满，请联系系统管理员清理后重试。',
    en: 'The server’s disk is full. Ask the system administrator, then retry.',
  },
  interrupted: {
    zh: '转码多次中断，请重试；仍然失败的，请联系系统管理员。',
    en: 'Transcoding was interrupted several times. Retry, and ask the system administrator if it fails again.',
  },
  needsFfmpeg: {
    zh: '服务器未安装FFmpeg，只能播放H.264编码的MP4及M4A、MP3文件。请转换格式后上传，或请系统管理员安装FFmpeg后重试。',
    en: 'The server has no FFmpeg, so only H.264 MP4, M4A and MP3 files play. Convert the file, or retry after FFmpeg is installed.',
  },
  ffmpegUnusable: {
    zh: '服务器的FFmpeg无法完成转码，文件本身可能没有问题。请联系系统管理员更换FFmpeg后重试。',
    en: 'The server’s FFmpeg cannot transcode; the file itself may be fine. Retry after the system administrator has replaced FFmpeg.',
  },
} satisfies Record<string, LocalizedText>

/** The error that ends a transcoding for good. The job stores its sentence on the asset. */
export const refusal = (reason: keyof typeof reasons, options?: ErrorOptions): DomainError =>
  new DomainError('FILE_NOT_READABLE', { ...options, sentence: reasons[reason] })

/** What FFmpeg prints if it is too old, was built without an encoder or a filter, or lacks a library. */
const installationFault =
  /Unknown encoder|No such filter|Unrecognized option|Option ('\w+' )?not found|No match for section|error while loading shared libraries/

/**
 * The refusal after a failed run. Its `cause` is the end of the program's error text, for the log.
 * @param fileFault the reason if neither the time limit nor the installation is at fault
 */
export function programFailure({ isTimedOut, errors }: ProgramResult, fileFault: 'truncated' | 'unreadable'): DomainError {
  const reason = isTimedOut ? 'timedOut' : installationFault.test(errors) ? 'ffmpegUnusable' : fileFault
  return refusal(reason, { cause: errors.trim().slice(-1000) })
}

export const notToneMappedNotice: LocalizedText = {
  zh: '这是HDR视频，服务器的FFmpeg缺少zscale滤镜，画面可能偏灰。请导出为SDR后上传，或请系统管理员更换FFmpeg后重新转码。',
  en: 'This HDR video may look dull, because the server’s FFmpeg lacks the zscale filter. Export it as SDR, or transcode it again with another FFmpeg.',
}

/** By ffprobe's type of stream. Each takes the stream's number within its type, from 1. */
export const unusedStreamNotices: Record<string, (number: number) => LocalizedText> = {
  video: (n) => ({
    zh: `第${n}路画面未使用。如需使用，请单独导出后上传。`,
    en: `Video track ${n} is not used. Export and upload it separately.`,
  }),
  audio: (n) => ({
    zh: `第${n}条音轨未使用。如需使用，请单独导出后添加为配音。`,
    en: `Sound track ${n} is not used. Export it and add it as a dubbed track.`,
  }),
  subtitle: (n) => ({
    zh: `第${n}条内嵌字幕未使用。如需使用，请导出为SRT文件后上传字幕。`,
    en: `Embedded subtitle track ${n} is not used. Export it as SRT and upload it as captions.`,
  }),
}
