import { spawnSync } from 'node:child_process'

export const hasLibreOffice: boolean = spawnSync('soffice', ['--version']).status === 0
