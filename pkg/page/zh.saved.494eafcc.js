var e={"saved.noRoom":"浏览器的存储空间快满了：只保留了当前分支，没有保留其他分支和撤销记录。","saved.notRestored":"只恢复了这次运行最后所在的分支，撤销记录未能恢复。"};export{e as default};
