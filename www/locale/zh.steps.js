// The words for the steps of a found run, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.steps.js").default>} */
export default {
  "step.between": "",
  "step.deliver": "{from} 发出的 {kind} 到达 {to}。",
  "step.drop": "{from} 发给 {to} 的 {kind} 被丢弃。",
  "step.duplicate": "{from} 发给 {to} 的 {kind} 被复制。",
  "step.timeout": "{node} 的“{timer}”定时器到期。",
  "step.invoke": "客户端 {client} 向 {node} 发送请求：{operation}。",
  "step.command": "{node} 收到命令“{command}”。",
  "step.crash": "{node} 崩溃。",
  "step.restart": "{node} 重启。",
  "step.lose-disk": "{node} 丢失磁盘。",
  "step.other": "{line}。",
  "step.missed": "规则“{rules}”本会在此生效，但它已被关闭。",
  "step.enables": "第 {step} 步因此才能发生。",
  "step.changes": "没有这一步，第 {step} 步就会不同。",
  "step.end": "最终状态需要这一步。",
  "step.last": "这就是要寻找的状态。",
  "step.action": "{node} 执行动作“{action}”。",
  "step.choose.start": "运行重新开始，{node} 启动时的一次选择改为指定，不再随机。",
  "step.choose": "{node} 下一次选择的结果已确定。",
  "step.loop": "运行从这里开始永远重复。",
};
