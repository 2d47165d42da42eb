import { Button, type ButtonProps } from 'antd'
import { useRef } from 'react'

interface FileButtonProps extends ButtonProps {
  accept: string
  multiple?: boolean
  onFiles: (files: [File, ...File[]]) => void
}

/** A button that opens the file chooser. */
export function FileButton({ accept, multiple, onFiles, ...button }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button {...button} onClick={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        accept={accept}
        multiple={multiple}
        onChange={({ target }) => {
          const [first, ...others] = target.files ?? []
          // Otherwise the same file could not be chosen again.
          target.value = ''
          if (first !== undefined) onFiles([first, ...others])
        }}
      />
    </>
  )
}
